package io.replistore.core.internal.engine.state;

import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.util.ThreadFailures;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member serves requests, and why not. Its {@link Host} owns the current value.
 *
 * @param cause the failure that interrupted serving; null while the member serves
 * @param isRepairing whether the member's data is being replaced, or will be
 * @param epoch increases with each suspension. The discarded data may have differed from the
 *     cluster's, so revisions of different epochs must not be compared: the new data can have a
 *     lower revision, or other content at the same revision
 * @param repairs how many repairs the member has completed
 * @param readableFrom older revisions were only passed through while the member caught up
 */
public record Availability(
    Mode mode,
    @Nullable StoreException cause,
    boolean isRepairing,
    long epoch,
    long repairs,
    long readableFrom) {
  public static final Availability INITIAL = new Availability(Mode.SERVING, null, false, 0, 0, 0);

  public enum Mode {
    SERVING,
    /** Replication has halted, but a repair is expected, so liveness probes pass. */
    AWAITING_REPAIR,
    /** Replication has halted until the data is opened again. */
    HALTED,
    /** Replication runs again, but the data is not current yet. */
    CATCHING_UP,
    /** Final. */
    STOPPED
  }

  /** Suspended until the member's data is replaced with a copy. */
  public Availability awaitingRepair(StoreException failure) {
    return new Availability(
        Mode.AWAITING_REPAIR, failure, true, epoch + 1, repairs, Long.MAX_VALUE);
  }

  /** Suspended until the member has opened its own data again. */
  public Availability awaitingReopen(StoreException failure) {
    return new Availability(Mode.HALTED, failure, isRepairing, epoch + 1, repairs, Long.MAX_VALUE);
  }

  /** The repair cannot begin, so the damage is reported as a failure. */
  public Availability overdue() {
    return new Availability(Mode.HALTED, cause, isRepairing, epoch, repairs, readableFrom);
  }

  public Availability catchingUp() {
    return new Availability(Mode.CATCHING_UP, cause, isRepairing, epoch, repairs, readableFrom);
  }

  public Availability servingFrom(long revision) {
    return new Availability(
        Mode.SERVING, null, false, epoch, repairs + (isRepairing ? 1 : 0), revision);
  }

  /** A member that has already stopped keeps its first cause. */
  public Availability stopped(StoreException failure) {
    return mode == Mode.STOPPED
        ? this
        : new Availability(Mode.STOPPED, failure, false, epoch, repairs, readableFrom);
  }

  /** Includes the error of a thread that has not had the memory to stop the member yet. */
  public Availability orStoppedBy(ThreadFailures threads) {
    Throwable error = threads.first();
    return error == null || mode == Mode.STOPPED ? this : stopped(failureOf(error));
  }

  public static StoreException failureOf(Throwable threadError) {
    return StoreException.unexpected("a thread of the store failed", threadError);
  }

  /** Whether requests are rejected until the member has restarted and caught up. */
  public boolean isSuspended() {
    return mode != Mode.SERVING && mode != Mode.STOPPED;
  }

  /**
   * A copy, for the caller, of the failure that halted replication; null if replication is running.
   */
  public @Nullable StoreException failure() {
    return cause == null || mode == Mode.CATCHING_UP ? null : Rethrown.here(cause);
  }

  /** As {@link #failure}, but null while a repair is expected to end the failure. */
  public @Nullable StoreException reportedFailure() {
    return mode == Mode.AWAITING_REPAIR ? null : failure();
  }

  /** What requests fail with; null if they are served. */
  public @Nullable StoreException rejection() {
    if (!isSuspended()) {
      return failure();
    }
    return new UnavailableException(
        isRepairing
            ? "this member is replacing its damaged data; retry, or use another member"
            : "this member has stopped and will reopen its data; retry, or use another member",
        cause);
  }
}
