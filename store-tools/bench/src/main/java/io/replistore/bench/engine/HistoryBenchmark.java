package io.replistore.bench.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.RangeResult;
import java.util.concurrent.TimeUnit;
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
 * How a key's history slows reads of its latest version. Target: with 100,000 versions at most 1.5
 * times as much as with one.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(1)
@State(Scope.Benchmark)
public class HistoryBenchmark {
  private static final int SIBLINGS = 10;

  /** How often the key was put. */
  @Param({"1", "100000"})
  private int versions;

  private ScratchDirectory directory;
  private ReplicatedStore store;

  /** Puts the key and some around it, and opens the store again, so that the cache is empty. */
  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    try (ReplicatedStore loading = Stores.open(directory)) {
      for (int i = 0; i < SIBLINGS; i++) {
        loading.kv().put(Dataset.key(i), Dataset.value(i));
      }
      for (int i = 1; i < versions; i++) {
        loading.kv().put(Dataset.key(SIBLINGS / 2), Dataset.value(i));
      }
    }
    store = Stores.open(directory);
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** The newest version; a range of one key does not use the cache. */
  @Benchmark
  public RangeResult latest() {
    return store.kv().range(KeyRange.single(Dataset.key(SIBLINGS / 2)), o -> o.serializable());
  }

  /** The key and its neighbours. */
  @Benchmark
  public RangeResult prefix() {
    return store.kv().range(KeyRange.all(), o -> o.serializable());
  }

  /** The newest version, from the cache. */
  @Benchmark
  public GetResult cached() {
    return store.kv().get(Dataset.key(SIBLINGS / 2), o -> o.serializable());
  }
}
