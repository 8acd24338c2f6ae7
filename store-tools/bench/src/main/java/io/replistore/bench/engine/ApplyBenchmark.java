package io.replistore.bench.engine;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Applying puts in batches of 32 against a bare write batch of as many entries in two families.
 * Target: at least half as many.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 3)
@Measurement(iterations = 5, time = 3)
@Fork(1)
public class ApplyBenchmark {
  private static final int BATCH = 32;
  private static final long QUOTA = StoreLimits.DEFAULT.quotaBytes();

  /** The state machine of a member. */
  @State(Scope.Thread)
  public static class Member {
    private final SplittableRandom random = new SplittableRandom(1);
    private final Bytes[] keys = Dataset.keys(Dataset.KEYS);
    private ScratchDirectory directory;
    private LocalState state;

    @Setup(Level.Trial)
    public void setUp() {
      directory = new ScratchDirectory();
      state =
          new LocalState(
              MemberId.of("bench"),
              StoreLimits.DEFAULT,
              RocksDbStorage.open(directory.path(), RocksDbOptions.DEFAULT),
              16L << 20,
              new ManualTicker(),
              new StateThreads(Dispatcher.on(Runnable::run), Runnable::run),
              LeaseListener.NONE);
    }

    private LogEntry nextPut(long index) {
      Bytes key = keys[random.nextInt(Dataset.KEYS)];
      Op.Put put = new Op.Put(key, Dataset.value(index), PutOptions.DEFAULT);
      return new LogEntry(index, 1, new Command.Put(put, QUOTA), true);
    }

    @TearDown(Level.Trial)
    public void tearDown() {
      state.close();
      directory.close();
    }
  }

  /** The same work without an engine. */
  @State(Scope.Thread)
  public static class Bare {
    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[][] keys = new byte[Dataset.KEYS][];
    private final WriteBatch batch = BareRocksDb.newBatch();
    private BareRocksDb db;
    private long number;

    @Setup(Level.Trial)
    public void setUp() throws RocksDBException {
      for (int i = 0; i < Dataset.KEYS; i++) {
        keys[i] = Dataset.keyBytes(i);
      }
      db = new BareRocksDb();
    }

    @TearDown(Level.Trial)
    public void tearDown() {
      batch.close();
      db.close();
    }
  }

  /** One batch of the state machine: revisions, index, history, cache, view, watchers. */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public List<Outcome> apply(Member member) {
    List<LogEntry> entries = new ArrayList<>(BATCH);
    long index = member.state.machine().appliedIndex();
    for (int i = 0; i < BATCH; i++) {
      entries.add(member.nextPut(++index));
    }
    return member.state.machine().apply(entries);
  }

  /** One batch of RocksDB. */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public void bareWriteBatch(Bare bare) throws RocksDBException {
    bare.batch.clear();
    for (int i = 0; i < BATCH; i++) {
      byte[] key = bare.keys[bare.random.nextInt(Dataset.KEYS)];
      long number = bare.number++;
      bare.db.put(bare.batch, Numbers.bytes(number), key, Dataset.valueBytes(number));
    }
    bare.db.write(bare.batch);
  }
}
