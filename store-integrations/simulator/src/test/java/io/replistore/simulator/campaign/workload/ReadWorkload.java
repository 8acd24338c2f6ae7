package io.replistore.simulator.campaign.workload;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.Watcher;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Every instance reads just before each write, and as soon as the writer or a watcher on any
 * instance has learned of it. That is when a stale read can occur, so it finds more than readers at
 * any fixed rate, and costs less.
 */
public final class ReadWorkload extends RecipeWorkload {
  private static final String KEY = "/fresh";

  /** Short, so that a member without a leader soon has a new read in flight. */
  private static final Duration TIMEOUT = Duration.ofMillis(1_500);

  private final List<Thread> early = new ArrayList<>();
  private final List<Thread> late = new ArrayList<>();

  /** The newest revision that a write, a linearizable read or a watcher has returned anywhere. */
  private long newest;

  private long newestWrite;

  public ReadWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  void start(ReplicatedStore store) {
    Reader reader = new Reader(store);
    early.add(whenWoken(reader::read));
    late.add(whenWoken(reader::read));
    repeat(3_000, reader::write);
    repeat(400, reader::readLocally);
    repeat(500, reader::watchFromNow);
    early.add(whenWoken(reader::watchFromThePast));
  }

  /** Puts a read in flight on every member. */
  public void readEverywhere() {
    wake(early);
  }

  /** Writes once, whatever the budget. Runs in the process of {@code store}. */
  public void write(ReplicatedStore store) {
    partOf(store).ifPresent(part -> onWritten(part.kv().put(KEY, "").revision().value()));
  }

  private void onWritten(long revision) {
    newest = Math.max(newest, revision);
    if (revision > newestWrite) {
      newestWrite = revision;
      wake(late);
    }
  }

  private final class Reader {
    private final ReplicatedStore store;

    /** What even a serializable read must show on this member. */
    private long floor;

    Reader(ReplicatedStore store) {
      this.store = store;
    }

    void write() {
      wake(early);
      pause(oneIn(2) ? 1 : 40);
      long revision = store.kv().put(KEY, "").revision().value();
      onResponse(revision);
      onWritten(revision);
      readLocally();
    }

    void read() {
      long min = newest;
      long revision =
          (oneIn(4)
                  ? store.txn().then(Op.get(KEY)).commit().revision()
                  : store.kv().get(KEY, o -> o.timeout(TIMEOUT)).revision())
              .value();
      require(revision, min, "linearizable");
      onResponse(revision);
    }

    /** Without a start revision, a client must itself remember where the watch resumes. */
    void watchFromNow() {
      try (Watcher watcher = store.watch().key(KEY, listener())) {
        while (!isStopping() && !watcher.isEnded()) {
          rest(2_000);
        }
      }
    }

    /** Catches up just as a write is about to commit, and is briefly suspended now and then. */
    void watchFromThePast() {
      Revision start = Revision.of(Math.max(1, floor - 50));
      pause(5);
      try (Watcher watcher = store.watch().key(KEY, o -> o.from(start), listener())) {
        if (oneIn(3)) {
          watcher.suspend();
          rest(1_000);
          watcher.resume();
        }
        rest(3_000);
      }
    }

    private WatchListener listener() {
      WatchListener versions =
          new VersionWatcher(simulation, "a watcher on " + store.cluster().self());
      return signal -> {
        versions.onSignal(signal);
        signal.events().forEach(event -> onWritten(event.keyValue().modRevision().value()));
      };
    }

    private void onResponse(long revision) {
      newest = Math.max(newest, revision);
      floor = Math.max(floor, revision);
    }

    void readLocally() {
      long acknowledged = newest;
      long min = floor;
      try {
        long revision = store.kv().get(KEY, o -> o.serializable()).revision().value();
        require(revision, min, "serializable");
        floor = Math.max(floor, revision);
      } catch (UnavailableException e) {
        // It must catch up before it serves again. Once replication has restarted, it may already
        // have the read index for that, which later writes exceed.
        if (!isClient(store) && servingOf(store).failure() != null) {
          floor = Math.max(floor, acknowledged);
        }
      }
    }

    private void require(long revision, long min, String kind) {
      if (revision < min) {
        simulation.fail(
            "a "
                + kind
                + " read on "
                + store.cluster().self()
                + " is stale: revision "
                + revision
                + " after "
                + min);
      }
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    long before = newest;
    eventually("a write is acknowledged", () -> newest > before);
    stop();
  }
}
