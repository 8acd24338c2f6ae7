package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Result;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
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
 * A fenced transfer between two accounts, as a typed transaction and written by hand. There is no
 * replication, so the difference is the overhead of the STM.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 2, time = 3)
@Measurement(iterations = 5, time = 3)
@Fork(1)
@State(Scope.Thread)
public class StmBenchmark {
  private ScratchDirectory directory;
  private ReplicatedStore store;
  private KeySpace<String, Long> accounts;
  private Compare guard;

  /** Opens a store with two accounts, and takes a lock. */
  @Setup(Level.Trial)
  public void setUp() {
    directory = new ScratchDirectory();
    store = Stores.open(directory);
    accounts = store.coordination().keySpace("/accounts/", Codec.utf8(), Codec.int64());
    accounts.put("a", 0L);
    accounts.put("b", 0L);
    guard = store.coordination().lock("transfers").tryLock().orElseThrow().guard();
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    store.close();
    directory.close();
  }

  /** Transfers with the STM. */
  @Benchmark
  public Result typed() {
    return store
        .coordination()
        .stm()
        .run(tx -> {
          tx.when(guard);
          tx.put(accounts, "a", tx.get(accounts, "a").orElseThrow() - 1);
          tx.put(accounts, "b", tx.get(accounts, "b").orElseThrow() + 1);
        });
  }

  /** Transfers with two reads and a transaction. */
  @Benchmark
  public Result byHand() {
    Entry<String, Long> a = accounts.get("a").orElseThrow();
    Entry<String, Long> b = accounts.get("b").orElseThrow();
    Bytes from = accounts.keyOf("a");
    Bytes to = accounts.keyOf("b");
    return store
        .txn()
        .when(guard)
        .when(Compare.modRevision(from).isEqualTo(a.modRevision()))
        .when(Compare.modRevision(to).isEqualTo(b.modRevision()))
        .then(Op.put(from, accounts.valueOf(a.value() - 1)))
        .then(Op.put(to, accounts.valueOf(b.value() + 1)))
        .commit();
  }
}
