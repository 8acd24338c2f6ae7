package io.replistore.core.engine.state;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.mvcc.MvccStore;
import io.replistore.core.mvcc.ReadView;
import io.replistore.core.threads.Rethrown;
import io.replistore.core.util.ThreadFailures;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member serves requests. Once it has stopped, it never does again. During a repair,
 * requests are rejected as unavailable:
 *
 * <pre>
 * serving -- suspend --&gt; damaged -- restart --&gt; catching up -- resume --&gt; serving
 * </pre>
 */
public final class ServingState {
  private final ThreadFailures threads;

  // All written under this object's lock.
  private volatile @Nullable StoreException failure;
  private volatile @Nullable UnavailableException repair;
  private volatile boolean isRepairOverdue;

  /** Older revisions were only passed through while a repair replayed the log. */
  private volatile long readableFrom;

  private volatile long repairs;
  private volatile long epoch;
  private volatile Runnable gate = () -> {};
  private volatile Supplier<Duration> stall = () -> Duration.ZERO;

  ServingState(ThreadFailures threads) {
    this.threads = threads;
  }

  /**
   * Sets a gate that every request calls first, on the thread of its caller. Tests use a gate that
   * blocks to pause the member.
   */
  public void admitThrough(Runnable changed) {
    gate = changed;
  }

  public void measureStallsBy(Supplier<Duration> changed) {
    stall = changed;
  }

  /** How long this member has been unable to apply writes; zero if it can. Does not block. */
  public Duration stalledFor() {
    return stall.get();
  }

  public void admit() {
    gate.run();
  }

  /** A copy, for the caller, of the failure that stopped replication; null if it is running. */
  public @Nullable StoreException failure() {
    StoreException cause = cause();
    return cause == null ? null : Rethrown.here(cause);
  }

  /** Includes the error of a thread that has not had the memory to stop this member yet. */
  private @Nullable StoreException cause() {
    StoreException cause = failure;
    Throwable error = threads.first();
    return cause != null || error == null ? cause : failureOf(error);
  }

  static StoreException failureOf(Throwable threadError) {
    return StoreException.unexpected("a thread of the store failed", threadError);
  }

  /** As {@link #failure}, but null while a repair is expected to end it. */
  public @Nullable StoreException reportedFailure() {
    StoreException cause = failure();
    return repair == null || isRepairOverdue || threads.first() != null ? cause : null;
  }

  /** Rejects all later requests with {@code cause}. Returns false if already stopped or damaged. */
  public synchronized boolean stop(StoreException cause) {
    if (failure != null) {
      return false;
    }
    abort(cause);
    return true;
  }

  /** Like {@link #stop}, but also ends a repair that has not begun. */
  synchronized void abort(StoreException cause) {
    if (failure == null || repair != null) {
      failure = cause;
      repair = null;
    }
  }

  /** Rejects requests until {@link #resume}. Returns false if already stopped or damaged. */
  synchronized boolean suspend(CorruptionException damage) {
    if (failure != null) {
      return false;
    }
    readableFrom = Long.MAX_VALUE;
    epoch = epoch + 1;
    repair =
        new UnavailableException(
            "this member is replacing its damaged data; retry, or use another member", damage);
    failure = damage;
    return true;
  }

  /** Reports the damage as a failure, because its repair cannot begin. */
  public synchronized void onRepairOverdue() {
    isRepairOverdue = true;
  }

  /** Lets replication start again on empty storage. */
  synchronized void restart() {
    if (repair != null) {
      failure = null;
      isRepairOverdue = false;
    }
  }

  /** Ends the repair at {@code revision}. Returns false if the member has failed again. */
  synchronized boolean resume(long revision) {
    if (failure != null || repair == null) {
      return false;
    }
    repairs = repairs + 1;
    readableFrom = revision;
    repair = null;
    return true;
  }

  /** Whether a repair is pending or in progress. */
  public boolean isRepairing() {
    return repair != null;
  }

  public long repairs() {
    return repairs;
  }

  /**
   * Increases when a repair begins. The discarded data may have differed from the cluster's, so
   * revisions of different epochs must not be compared: the new data can have a lower revision, or
   * other content at the same one.
   */
  public long epoch() {
    return epoch;
  }

  /** Why requests are rejected; null if they are served. */
  public @Nullable StoreException reason() {
    StoreException cause = cause();
    StoreException temporary = repair;
    StoreException reason = temporary == null ? cause : temporary;
    return reason == null ? null : Rethrown.here(reason);
  }

  /** As {@link #reason}, for a new request. */
  public @Nullable StoreException rejection() {
    admit();
    return reason();
  }

  /** Throws if this member does not serve. */
  public void check() {
    StoreException rejection = rejection();
    if (rejection != null) {
      throw rejection;
    }
  }

  /** Like {@link #check}, for background work that can wait for the end of a repair. */
  public void checkNotStopped() {
    admit();
    StoreException cause;
    synchronized (this) {
      cause = repair == null ? cause() : null;
    }
    if (cause != null) {
      throw Rethrown.here(cause);
    }
  }

  /** Reads the newest state for a client, who may retry if it hits damage that is repaired. */
  <T> T read(MvccStore store, Function<ReadView, T> reader) {
    try {
      return store.read(
          view -> {
            checkReadable(view.revision());
            return reader.apply(view);
          });
    } catch (CorruptionException e) {
      throw Objects.requireNonNullElse(reason(), e);
    }
  }

  /**
   * Throws if a repair may have produced the state at {@code revision}. A read that was admitted
   * before the repair would otherwise see an empty or partial store.
   */
  public void checkReadable(long revision) {
    if (revision < readableFrom) {
      StoreException reason = reason();
      throw reason != null
          ? reason
          : new UnavailableException("the read was aborted by a repair of this member; retry");
    }
  }
}
