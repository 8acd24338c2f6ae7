package io.replistore.examples;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** Caches a key range in memory with a live view. */
public final class ViewExample {
  private static final KeyRange CONFIG = KeyRange.prefix("/config/");

  private ViewExample() {}

  /** Prints the content of the view, and the updates that its listener receives. */
  public static void main(String[] args) {
    // With a manual clock, the view is updated before each write returns.
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store.kv().put("/config/rate", "100");
      try (LiveView config = store.watch().view(CONFIG)) {
        config.ready().join();
        config.addListener(
            update ->
                update
                    .changes()
                    .forEach(change -> System.out.println("changed " + change.key().utf8())));
        System.out.println(
            "rate: " + config.get("/config/rate").map(KeyValue::valueUtf8).orElse("?"));

        ViewSnapshot before = config.snapshot();
        Revision written = store.kv().put("/config/limit", "5").revision();
        ViewSnapshot after = config.await(written).join(); // includes the write
        System.out.println("before: " + before.size() + ", after: " + after.size());
      }
    }
  }
}
