package io.replistore.core.internal.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.view.LiveView;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.util.Optional;

/** A process that opens a view larger than its heap, and prints the outcome. */
final class SmallHeapView {
  private static final int KEYS = 500;
  private static final Bytes VALUE = Bytes.of(new byte[100_000]);

  private SmallHeapView() {}

  public static void main(String[] args) {
    try (ReplicatedStore store =
        LocalStore.open(
            RocksDbStorage.open(Path.of(args[0]), RocksDbOptions.DEFAULT),
            StoreLimits.DEFAULT,
            Optional.of(new ManualTicker()))) {
      for (int i = 0; i < KEYS; i++) {
        store.kv().put(Bytes.utf8("k" + i), VALUE);
      }
      LiveView view = store.watch().view(KeyRange.all());
      System.out.println(view.failure());
    }
  }
}
