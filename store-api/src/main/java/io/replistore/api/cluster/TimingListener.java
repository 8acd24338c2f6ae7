package io.replistore.api.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Receives the latencies of requests, log operations and peer round trips on one member, and the
 * acquisitions and events of its recipes.
 *
 * <ul>
 *   <li>Thread: the one that has just done the work, often on the critical path of other requests,
 *       and several at once. So a call must be fast and must not block.
 *   <li>Order: none.
 *   <li>Exceptions: logged and otherwise ignored.
 *   <li>Last call: there is no final notification.
 * </ul>
 */
public interface TimingListener {
  /** The type of a request. Recipes make such requests too. */
  enum Operation {
    /** Reading one key. */
    GET,
    /** Reading a range; streams are excluded, because their duration depends on the consumer. */
    RANGE,
    /** A put or a touch. */
    PUT,
    /** Deleting a key or a range. */
    DELETE,
    /** A transaction. */
    TXN,
    /** A compaction. */
    COMPACT,
    /** Granting a lease. */
    LEASE_GRANT,
    /** Revoking a lease. */
    LEASE_REVOKE,
    /** Renewing a lease; sessions do this automatically. */
    LEASE_KEEP_ALIVE,
    /** Querying the remaining TTL of a lease. */
    LEASE_TIME_TO_LIVE
  }

  /** A log operation. An in-memory store has no log, and reports none. */
  enum LogStep {
    /** Appending entries to the log of this member and syncing them to disk. */
    SYNC,
    /**
     * The time from proposing an entry until a quorum has committed it and it is about to be
     * applied. Only the leader measures this.
     */
    COMMIT,
    /** Applying a batch of entries to the data of this member. */
    APPLY
  }

  /** What an acquisition requests. */
  enum AcquisitionKind {
    /** An exclusive lock. */
    LOCK,
    /** The read lock of a read-write lock. */
    READ_LOCK,
    /** The write lock of a read-write lock. */
    WRITE_LOCK,
    /** Permits of a semaphore. */
    SEMAPHORE
  }

  /**
   * An event of a recipe on this instance. Closing a recipe, a session or the store is not a loss.
   * Later releases may add constants.
   */
  enum RecipeEvent {
    /** A session expired, was revoked, or could not be renewed in time. */
    SESSION_LOST,
    /** A lock, a read lock or a write lock was lost. */
    LOCK_LOST,
    /** The permits of one acquisition were lost. */
    PERMITS_LOST,
    /** A candidate was elected. */
    LEADERSHIP_GAINED,
    /** A leadership was lost. */
    LEADERSHIP_LOST,
    /** One partition was lost. */
    PARTITION_LOST,
    /** The claim of a queue's item was lost. */
    CLAIM_LOST,
    /** A service registration or an ephemeral key was lost. */
    REGISTRATION_LOST,
    /** A lost service registration or ephemeral key was written again. */
    REGISTRATION_RESTORED,
    /** A view of a configuration has accepted changed values. */
    CONFIG_CHANGED,
    /** An item was moved to a dead-letter queue. */
    DEAD_LETTER
  }

  /**
   * Called when a request begins. This runs on the thread that makes the request, so that a tracer
   * can capture its context.
   *
   * @return the listener to notify of the response: this one, or one for this request alone
   */
  default TimingListener onRequestBegun(Operation operation) {
    return this;
  }

  /**
   * Called when a request has completed. Requests with invalid arguments are not reported.
   *
   * @param failure why it failed; null if it succeeded
   * @param nanos the time from the call to the response
   */
  default void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {}

  /** Called when a log operation has completed, which took {@code nanos}. */
  default void onLogStep(LogStep step, long nanos) {}

  /**
   * Called when a peer has responded to a probe from this member, or has failed to. The leader
   * sends probes continuously, other members only while they look for a leader.
   *
   * @param answered whether there was a response in time
   * @param nanos the time from the probe to its response, or until it was abandoned
   */
  default void onRoundTrip(MemberId other, boolean answered, long nanos) {}

  /**
   * Called on the caller's thread when an acquisition begins, whether it blocks, only tries, or is
   * asynchronous. Calls with invalid arguments are not reported.
   *
   * @param name the name of the recipe. Names are unbounded, so do not use it as a metric tag
   * @return the listener to notify of the outcome: this one, or one for this acquisition alone
   */
  default TimingListener onAcquisitionBegun(AcquisitionKind kind, String name) {
    return this;
  }

  /**
   * Called when an acquisition has ended.
   *
   * @param acquired whether the caller holds what it requested
   * @param failure why it failed; null if it succeeded, or if a try found the recipe busy
   * @param nanos the time from the call to its outcome, including the wait for other holders
   */
  default void onAcquisition(
      AcquisitionKind kind, boolean acquired, @Nullable Throwable failure, long nanos) {}

  /** Called once for each event, even if its log line is suppressed. */
  default void onRecipeEvent(RecipeEvent event) {}
}
