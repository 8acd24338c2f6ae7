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
import org.jspecify.annotations.Nullable;

/**
 * The gate for a member's requests. Once it has stopped, it never serves again. While it is
 * suspended, requests are rejected as unavailable:
 *
 * <pre>
 * serving -- suspend --&gt; halted -- restart --&gt; catching up -- resume --&gt; serving
 * </pre>
 */
public final class ServingState {
  private final Host host;
  private final ThreadFailures threads;

  // All written under this object's lock.
  private volatile @Nullable StoreException failure;
  private volatile @Nullable UnavailableException suspension;
  private volatile boolean isRepairing;
  private volatile boolean isFailureReported;

  /** Older revisions were only passed through while the log was replayed. */
  private volatile long readableFrom;

  private volatile long repairs;
  private volatile long epoch;

  /** Why a member is suspended. */
  public enum Suspension {
    /** Its data is replaced with a copy. The failure is only reported if that is overdue. */
    REPAIR("this member is replacing its damaged data; retry, or use another member"),
    /** It keeps its data, and opens it again. */
    REOPEN("this member has stopped and will reopen its data; retry, or use another member");

    private final String rejection;

    Suspension(String rejection) {
      this.rejection = rejection;
    }
  }

  ServingState(Host host, ThreadFailures threads) {
    this.host = host;
    this.threads = threads;
  }

  /** How long this member has been unable to apply writes; zero if it can. Does not block. */
  public Duration stalledFor() {
    return host.stalledFor();
  }

  public void admit() {
    host.admit();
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
    return suspension == null || isFailureReported || threads.first() != null ? cause : null;
  }

  /** Rejects all later requests with {@code cause}. Returns false if already stopped or damaged. */
  public synchronized boolean stop(StoreException cause) {
    if (failure != null) {
      return false;
    }
    abort(cause);
    return true;
  }

  /** Like {@link #stop}, but also ends a suspension. */
  synchronized void abort(StoreException cause) {
    if (failure == null || suspension != null) {
      failure = cause;
      suspension = null;
      isRepairing = false;
    }
  }

  /** Rejects requests until {@link #resume}. Returns false if already stopped or halted. */
  synchronized boolean suspend(Suspension kind, StoreException cause) {
    if (failure != null) {
      return false;
    }
    readableFrom = Long.MAX_VALUE;
    epoch = epoch + 1;
    isRepairing = isRepairing || kind == Suspension.REPAIR;
    isFailureReported = kind == Suspension.REOPEN;
    suspension = new UnavailableException(kind.rejection, cause);
    failure = cause;
    return true;
  }

  /** Reports the damage as a failure, because its repair cannot begin. */
  public synchronized void onRepairOverdue() {
    isFailureReported = true;
  }

  /** Lets replication start again. */
  synchronized void restart() {
    if (suspension != null) {
      failure = null;
      isFailureReported = false;
    }
  }

  /** Ends the suspension at {@code revision}. Returns false if the member has failed again. */
  synchronized boolean resume(long revision) {
    if (failure != null || suspension == null) {
      return false;
    }
    repairs = repairs + (isRepairing ? 1 : 0);
    isRepairing = false;
    readableFrom = revision;
    suspension = null;
    return true;
  }

  /** Whether a repair is pending or in progress. */
  public boolean isRepairing() {
    return isRepairing;
  }

  /** Whether requests are rejected until the member has restarted and caught up. */
  public boolean isSuspended() {
    return suspension != null;
  }

  public long repairs() {
    return repairs;
  }

  /**
   * Increases with each suspension. The discarded data may have differed from the cluster's, so
   * revisions of different epochs must not be compared: the new data can have a lower revision, or
   * other content at the same one.
   */
  public long epoch() {
    return epoch;
  }

  /** Why requests are rejected; null if they are served. */
  public @Nullable StoreException reason() {
    StoreException cause = cause();
    StoreException temporary = suspension;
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
      cause = suspension == null ? cause() : null;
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
