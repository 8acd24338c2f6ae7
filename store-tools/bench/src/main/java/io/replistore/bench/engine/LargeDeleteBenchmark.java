package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseRevoked;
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
 * One request that deletes 40,000 keys, short and long ones. Nothing else is applied meanwhile.
 * Target: the time grows with the bytes of the keys, and no faster.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 1)
@Measurement(iterations = 3)
@Fork(1)
@State(Scope.Benchmark)
public class LargeDeleteBenchmark {
  private static final int KEYS = 40_000;

  /** The length of a key. The keys differ at their end. */
  @Param({"32", "2000"})
  private int keyBytes;

  private ScratchDirectory directory;
  private ReplicatedStore store;
  private LeaseId lease;

  /** Puts all keys twice, so that they have a history, and attaches them to a lease. */
  @Setup(Level.Iteration)
  public void setUp() {
    directory = new ScratchDirectory();
    store = Stores.open(directory);
    lease = store.leases().grant(Duration.ofHours(1)).id();
    String format = "%0" + keyBytes + "d";
    for (int i = 0; i < 2 * KEYS; i++) {
      store.kv().put(Bytes.utf8(format.formatted(i % KEYS)), Bytes.empty(), o -> o.lease(lease));
    }
  }

  @TearDown(Level.Iteration)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** Deletes them as a range. */
  @Benchmark
  public DeleteResult deleteRange() {
    return store.kv().delete(KeyRange.all());
  }

  /** Deletes them with their lease. */
  @Benchmark
  public LeaseRevoked revokeLease() {
    return store.leases().revoke(lease);
  }
}
