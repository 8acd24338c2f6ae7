package io.replistore.examples.shop;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.watch.Watcher;
import java.util.List;

/** The running instances of the shop. */
record Instances(ReplicatedStore store) {
  private static final String PREFIX = "/instances/";

  EphemeralKey register(String name) {
    return store.coordination().ephemeralKey(PREFIX + name, "up", o -> o.replacing().retrying());
  }

  List<String> list() {
    List<KeyValue> running = store.kv().range(KeyRange.prefix(PREFIX)).keyValues();
    return running.stream().map(entry -> entry.keyUtf8().substring(PREFIX.length())).toList();
  }

  Watcher logChanges() {
    return store
        .watch()
        .prefix(
            PREFIX,
            signal -> signal.events().forEach(e -> System.out.println(e.type() + " " + e.key())));
  }
}
