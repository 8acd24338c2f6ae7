package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.GetResult;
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
import org.rocksdb.RocksDBException;

/**
 * Local gets through the public interface against a bare RocksDB get. Targets: of hot keys at least
 * ten times as many, of cold ones at least 0.7 times.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(1)
public class GetBenchmark {
  private static final int HOT_KEYS = 1_000;

  @State(Scope.Benchmark)
  public static class Loaded {
    final Bytes[] keys = Dataset.keys(Dataset.KEYS);
    private ScratchDirectory directory;
    ReplicatedStore store;

    /** Loads and reopens the store, so that all data is on disk and the cache is empty. */
    @Setup(Level.Trial)
    public void setUp() {
      directory = new ScratchDirectory();
      try (ReplicatedStore loading = Stores.open(directory)) {
        Stores.load(loading);
      }
      store = Stores.open(directory);
    }

    private GetResult get(int number) {
      return store.kv().get(keys[number], o -> o.serializable());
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
    final byte[][] keys = new byte[Dataset.KEYS][];
    BareRocksDb db;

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

  /** Which key is next. */
  @State(Scope.Thread)
  public static class Chance {
    private final SplittableRandom random = new SplittableRandom(1);

    // Any step coprime to the key count: each key is read once per round, so none is still cached.
    private static final int STEP = 61_803;
    private int last;

    int hot() {
      return random.nextInt(HOT_KEYS);
    }

    int cold() {
      last = (last + STEP) % Dataset.KEYS;
      return last;
    }
  }

  /** One key of a thousand. */
  @Benchmark
  public GetResult hot(Loaded loaded, Chance chance) {
    return loaded.get(chance.hot());
  }

  /** Each key in turn: twice as many as the cache holds. */
  @Benchmark
  public GetResult cold(Loaded loaded, Chance chance) {
    return loaded.get(chance.cold());
  }

  /** RocksDB, one key of a thousand. */
  @Benchmark
  public byte[] bareHot(Bare bare, Chance chance) throws RocksDBException {
    return bare.db.get(bare.keys[chance.hot()]);
  }

  /** RocksDB, each key in turn. */
  @Benchmark
  public byte[] bareCold(Bare bare, Chance chance) throws RocksDBException {
    return bare.db.get(bare.keys[chance.cold()]);
  }
}
