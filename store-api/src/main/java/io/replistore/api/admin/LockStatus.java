package io.replistore.api.admin;

import io.replistore.api.coordination.FencingToken;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.List;

/**
 * A lock, semaphore or election that is held.
 *
 * @param kind the kind of recipe
 * @param name the name of the recipe
 * @param heldFor how long the first holder has held the recipe. Once the acquisition is compacted,
 *     this includes the time that the holder waited
 * @param holders the first {@link #CONTENDERS_MAX} holders, oldest first; never empty
 * @param holderCount the number of all holders
 * @param waiters the next {@link #CONTENDERS_MAX} waiters, in the order in which they will acquire
 *     the recipe
 * @param waiterCount the number of all waiters
 */
public record LockStatus(
    LockKind kind,
    String name,
    Duration heldFor,
    List<Contender> holders,
    long holderCount,
    List<Contender> waiters,
    long waiterCount) {
  /** A status lists at most this many holders, and at most this many waiters. */
  public static final int CONTENDERS_MAX = 20;

  /** Copies the lists. */
  public LockStatus {
    holders = List.copyOf(holders);
    waiters = List.copyOf(waiters);
  }

  /**
   * A holder or a waiter.
   *
   * @param instance the name of the contender's member or client; in an election, the candidate's
   *     value; empty if unknown
   * @param lease the lease of the contender's session
   * @param token the contender's fencing token
   * @param age the time since the contender's request
   */
  public record Contender(String instance, LeaseId lease, FencingToken token, Duration age) {}
}
