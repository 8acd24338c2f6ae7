package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.kv.Op;
import io.replistore.core.Backup;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.StateRestorer;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Backups of a million versions with values of 256 bytes, which compress to half. Target: each is
 * as fast as {@code etcdctl snapshot save}, {@code status} and {@code restore} with the same data.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 2)
@Measurement(iterations = 5)
@Fork(value = 1, jvmArgsAppend = "-Xmx256m")
@State(Scope.Benchmark)
public class BackupBenchmark {
  private static final int PUTS_PER_TXN = 1_000;
  private static final StoreLimits LIMITS =
      StoreLimits.builder().quotaBytes(0).txnOpsMax(PUTS_PER_TXN).build();

  /** How many versions there are. */
  @Param("1000000")
  private int versions;

  /** How many of each key. */
  @Param({"1", "2"})
  private int versionsPerKey;

  private ScratchDirectory directory;
  private ReplicatedStore store;
  private Path file;
  private int restored;

  /** Loads the store, and makes a first backup. */
  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    store =
        LocalStore.open(
            RocksDbStorage.open(directory.path().resolve("data"), RocksDbOptions.DEFAULT),
            LIMITS,
            Optional.empty());
    for (int from = 0; from < versions; from += PUTS_PER_TXN) {
      store
          .txn()
          .then(IntStream.range(from, from + PUTS_PER_TXN).mapToObj(this::put).toArray(Op[]::new))
          .commit();
    }
    file = directory.path().resolve("backup");
    store.maintenance().backup(file);
  }

  private Op put(int number) {
    String value = HexFormat.of().formatHex(Dataset.valueBytes(number, Dataset.VALUE_BYTES / 2));
    return Op.put(
        Dataset.key(number % (versions / versionsPerKey)),
        Bytes.of(value.getBytes(StandardCharsets.US_ASCII)));
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  @Benchmark
  public BackupResult backup() {
    return store.maintenance().backup(file, o -> o.bytesPerSecondMax(Long.MAX_VALUE));
  }

  /** Reads and checks it. */
  @Benchmark
  public BackupSummary verify() {
    return Backup.open(file).verify();
  }

  /** Fills a new storage on disk with it. */
  @Benchmark
  public BackupSummary restore() {
    Path target = directory.path().resolve("restored" + restored++);
    try (OrderedStorage storage = RocksDbStorage.open(target, RocksDbOptions.DEFAULT)) {
      return new StateRestorer(RestoreOptions.DEFAULT, LIMITS)
          .load(BackupSource.file(file), storage, 1, 1)
          .summary();
    }
  }
}
