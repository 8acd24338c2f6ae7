package io.replistore.core.conformance;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.ConformanceSuite;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** The engine on RocksDB conforms to etcd's recordings. */
class RocksDbConformanceTest {
  @Nested
  class All extends OnRocksDb {
    @Override
    protected List<String> transcripts() {
      return withoutSample(super.transcripts());
    }
  }

  @Nested
  class Sample extends OnRocksDb {
    @Override
    protected List<String> transcripts() {
      return sample();
    }
  }

  abstract static class OnRocksDb extends ConformanceSuite {
    @TempDir Path directory;

    private final AtomicInteger number = new AtomicInteger();

    @Override
    protected ReplicatedStore open(StoreLimits limits) {
      Path own = directory.resolve("store" + number.incrementAndGet());
      return LocalStore.open(
          RocksDbStorage.open(own, RocksDbOptions.DEFAULT),
          limits,
          Optional.of(new ManualTicker()));
    }
  }
}
