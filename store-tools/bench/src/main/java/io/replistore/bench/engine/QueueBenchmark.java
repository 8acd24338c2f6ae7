package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.DeleteResult;
import java.util.Locale;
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

/**
 * An application-level queue: puts a key at the tail, then finds and deletes the head. Target: the
 * time does not grow with the number of keys deleted earlier.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 2, time = 3)
@Measurement(iterations = 5, time = 3)
@Fork(1)
@State(Scope.Thread)
public class QueueBenchmark {
  private static final KeyRange QUEUE = KeyRange.prefix("/queue/");
  private static final int LENGTH = 10;

  private ScratchDirectory directory;
  private ReplicatedStore store;
  private long last;

  /** Opens a store with a few items. */
  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    store = Stores.open(directory);
    for (int i = 0; i < LENGTH; i++) {
      add();
    }
  }

  private void add() {
    Bytes item = Bytes.utf8(String.format(Locale.ROOT, "/queue/%012d", last++));
    store.kv().put(item, Bytes.utf8("item"));
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** Enqueues one item and dequeues one. */
  @Benchmark
  public DeleteResult addAndTake() {
    add();
    Bytes first = store.kv().range(QUEUE, o -> o.limit(1)).keyValues().getFirst().key();
    return store.kv().delete(KeyRange.single(first));
  }
}
