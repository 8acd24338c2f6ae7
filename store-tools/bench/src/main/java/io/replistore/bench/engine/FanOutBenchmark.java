package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Events delivered to 1,000 watchers of one prefix. Target for listeners: at least 2 million a
 * second.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 3)
@Measurement(iterations = 5, time = 3)
@Fork(1)
@State(Scope.Benchmark)
public class FanOutBenchmark {
  private static final int WATCHERS = 1_000;
  private static final int PUTS = 100;

  /** Whether each watcher is a source with a virtual thread, instead of a listener. */
  @Param({"false", "true"})
  private boolean pulled;

  private final LongAdder delivered = new LongAdder();
  private final Bytes[] keys = Dataset.keys(PUTS);
  private final Bytes value = Dataset.value(1);
  private ScratchDirectory directory;
  private ReplicatedStore store;
  private long expected;

  /** Opens the store and adds the watchers. */
  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    store = Stores.open(directory);
    for (int i = 0; i < WATCHERS; i++) {
      if (pulled) {
        WatchSource<WatchSignal> source = store.watch().pull(KeyRange.prefix("/"));
        Thread.startVirtualThread(() -> drain(source));
      } else {
        store.watch().prefix("/", this::count);
      }
    }
  }

  private void drain(WatchSource<WatchSignal> source) {
    while (source.next(Duration.ofHours(1)).orElse(null) instanceof WatchSignal.Events events) {
      count(events);
    }
  }

  private void count(WatchSignal signal) {
    delivered.add(signal.events().size());
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** Puts sequentially, and waits until every watcher has received all events. */
  @Benchmark
  @OperationsPerInvocation(WATCHERS * PUTS)
  public long deliver() {
    for (Bytes key : keys) {
      store.kv().put(key, value);
    }
    expected += (long) WATCHERS * PUTS;
    while (delivered.sum() < expected) {
      Thread.onSpinWait();
    }
    return expected;
  }
}
