package io.replistore.bench.engine;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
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
 * Puts while 100,000 leases with a key each expire together. Target: none waits for longer than one
 * bounded batch of them takes; see the highest percentiles.
 */
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 1, time = 15)
@Measurement(iterations = 3, time = 15)
@Fork(1)
@State(Scope.Benchmark)
public class LeaseExpiryBenchmark {
  private static final Duration TTL = Duration.ofSeconds(12);

  /** How many expire during an iteration. */
  @Param({"0", "100000"})
  private int leases;

  private ScratchDirectory directory;
  private ReplicatedStore store;
  private int next;

  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    store = Stores.open(directory);
  }

  /** Grants the leases; they expire a few seconds into the iteration. */
  @Setup(Level.Iteration)
  public void grant() {
    for (int i = 0; i < leases; i++) {
      LeaseId lease = store.leases().grant(TTL).id();
      store.kv().put("/live/" + i, "up", o -> o.lease(lease));
    }
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** A put of another key. */
  @Benchmark
  public PutResult put() {
    next = (next + 1) % Dataset.KEYS;
    return store.kv().put(Dataset.key(next), Dataset.value(1));
  }
}
