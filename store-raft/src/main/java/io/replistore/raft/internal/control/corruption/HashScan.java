package io.replistore.raft.internal.control.corruption;

import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StateDigest;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Computes this member's hash for one round. It reads a storage snapshot, which later compactions
 * do not affect, in short slices on a shared executor, and holds no thread between them.
 */
final class HashScan {
  /** How long a round waits for a member that lags or makes no progress. */
  static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration LAG_POLL = Duration.ofMillis(10);

  /**
   * Short, because a request may have to wait for the CPU that a slice occupies. A much shorter
   * slice would spend most of its time on waking threads and opening an iterator.
   */
  private static final long SLICE_NANOS = 1_000_000;

  private final Round round;
  private final MvccStore store;
  private final Ticker ticker;
  private final Executor executor;
  private final ScanPace pace;
  private final Consumer<Throwable> onFailure;
  private final long startNanos;

  /** Held during a slice, so that the snapshot is not closed under it. */
  private final ReentrantLock lock = new ReentrantLock();

  private volatile @Nullable StateCopy copy;
  private @Nullable StateDigest digest;
  private volatile Progress progress = new Progress(Stage.RUNNING, 0);

  HashScan(
      Round round,
      MvccStore store,
      Ticker ticker,
      Executor executor,
      ScanPace pace,
      Consumer<Throwable> onFailure) {
    this.onFailure = onFailure;
    this.pace = pace;
    this.round = round;
    this.store = store;
    this.ticker = ticker;
    this.executor = executor;
    this.startNanos = ticker.nanos();
  }

  Round round() {
    return round;
  }

  /** A hash is withdrawn when a snapshot from the leader replaces the data that it describes. */
  Progress progress() {
    StateCopy read = copy;
    return read != null && read.isRecalled().getAsBoolean() ? Progress.UNABLE : progress;
  }

  /** The applied index of the data that is hashed; 0 before the scan has begun. */
  long appliedIndex() {
    StateCopy read = copy;
    return read == null ? 0 : read.meta().appliedIndex();
  }

  void start() {
    continueAfter(Duration.ZERO);
  }

  /** Releases the snapshot. Waits for a running slice. */
  void cancel() {
    end(Progress.UNABLE);
  }

  private void continueAfter(Duration pause) {
    ticker.schedule(pause, () -> Tasks.executeOrRetry(executor, ticker, this::step, this::cancel));
  }

  private void step() {
    try {
      if (progress().stage() != Stage.RUNNING) {
        cancel();
      } else if (copy != null) {
        readSlice();
      } else if (hasReached(store.meta())) {
        begin(store.copy());
      } else if (ticker.nanos() - startNanos < STALL_TIMEOUT.toNanos()) {
        continueAfter(LAG_POLL);
      } else {
        cancel();
      }
    } catch (RuntimeException | Error e) {
      cancel();
      if (e instanceof RuntimeException failure) {
        store.onFailure(failure);
      }
      onFailure.accept(e);
    }
  }

  /**
   * A member that has applied the entry but lacks the revision has diverged, and must be hashed.
   */
  private boolean hasReached(StoreMeta meta) {
    return meta.revision() >= round.revision() || meta.appliedIndex() >= round.index();
  }

  private void begin(StateCopy taken) {
    lock.lock();
    try {
      copy = taken;
      StoreMeta meta = taken.meta();
      if (progress.stage() == Stage.RUNNING
          && hasReached(meta)
          && meta.compactRevision() <= round.compactRevision()) {
        digest = new StateDigest(taken, round.revision(), round.compactRevision());
        readSlice();
      } else {
        cancel();
      }
    } finally {
      lock.unlock();
    }
  }

  private void readSlice() {
    lock.lock();
    try {
      StateDigest running = digest;
      if (running == null) {
        return;
      }
      long begun = ticker.nanos();
      if (running.advance(() -> ticker.nanos() - begun >= SLICE_NANOS)) {
        end(new Progress(Stage.DONE, running.hash()));
      } else {
        progress = new Progress(Stage.RUNNING, progress.value() + 1);
        continueAfter(pace.pauseAfter(ticker.nanos() - begun));
      }
    } finally {
      lock.unlock();
    }
  }

  private void end(Progress last) {
    lock.lock();
    try {
      progress = last;
      digest = null;
      StateCopy read = copy;
      if (read != null) {
        read.close();
      }
    } finally {
      lock.unlock();
    }
  }
}
