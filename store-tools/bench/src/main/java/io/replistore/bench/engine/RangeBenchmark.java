package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.RangeResult;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Local ranges of 100 keys against a bare iterator over the same bytes. Target: at least half as
 * many.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(1)
@State(Scope.Thread)
public class RangeBenchmark {
  private static final int LENGTH = 100;

  private final SplittableRandom random = new SplittableRandom(1);

  /** The store. */
  @State(Scope.Benchmark)
  public static class Loaded {
    private final Bytes[] keys = Dataset.keys(Dataset.KEYS);
    private ScratchDirectory directory;
    private ReplicatedStore store;

    /** Loads it, and opens it again. */
    @Setup(Level.Trial)
    public void setUp() {
      directory = new ScratchDirectory();
      try (ReplicatedStore loading = Stores.open(directory)) {
        Stores.load(loading);
      }
      store = Stores.open(directory);
    }

    @TearDown(Level.Trial)
    public void tearDown() {
      store.close();
      directory.close();
    }
  }

  /** RocksDB with the same data. */
  @State(Scope.Benchmark)
  public static class Bare {
    private final byte[][] keys = new byte[Dataset.KEYS][];
    private BareRocksDb db;

    @Setup(Level.Trial)
    public void setUp() throws RocksDBException {
      for (int i = 0; i < Dataset.KEYS; i++) {
        keys[i] = Dataset.keyBytes(i);
      }
      db = new BareRocksDb();
      db.load();
    }

    @TearDown(Level.Trial)
    public void tearDown() {
      db.close();
    }
  }

  private int start() {
    return random.nextInt(Dataset.KEYS - LENGTH - 1);
  }

  /** 100 keys at the newest revision. */
  @Benchmark
  public RangeResult range(Loaded loaded) {
    int start = start();
    KeyRange range = KeyRange.closedOpen(loaded.keys[start], loaded.keys[start + LENGTH]);
    return loaded.store.kv().range(range, o -> o.serializable());
  }

  /** The same bytes, each key and value copied out. */
  @Benchmark
  public void bareIterator(Bare bare, Blackhole sink) {
    int start = start();
    try (RocksIterator iterator = bare.db.iterator()) {
      iterator.seek(bare.keys[start]);
      for (int i = 0; i < LENGTH; i++, iterator.next()) {
        sink.consume(iterator.key());
        sink.consume(iterator.value());
      }
    }
  }
}
