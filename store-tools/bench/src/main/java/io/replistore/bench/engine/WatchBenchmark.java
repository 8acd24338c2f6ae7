package io.replistore.bench.engine;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.PutResult;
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
 * What watchers cost a put that none of them matches. Target: with 100,000 at most 1.2 times as
 * much as with none.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 3)
@Measurement(iterations = 5, time = 3)
@Fork(1)
@State(Scope.Benchmark)
public class WatchBenchmark {
  /** Half of them watch a key, half a prefix. */
  @Param({"0", "100000"})
  private int watchers;

  private ScratchDirectory directory;
  private ReplicatedStore store;
  private int next;

  /** Opens the store and adds the watchers. */
  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    store = Stores.open(directory);
    for (int i = 0; i < watchers; i += 2) {
      store.watch().key("/other/" + i, signal -> {});
      store.watch().prefix("/others/" + i + "/", signal -> {});
    }
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** A put of an unwatched key. */
  @Benchmark
  public PutResult put() {
    next = (next + 1) % Dataset.KEYS;
    return store.kv().put(Dataset.key(next), Dataset.value(1));
  }
}
