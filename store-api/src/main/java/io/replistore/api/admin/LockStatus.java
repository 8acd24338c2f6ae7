package io.replistore.api.admin;

import io.replistore.api.coordination.FencingToken;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.List;

/**
 * A lock, semaphore or election that is held.
 *
 * @param kind its kind
 * @param name its name
 * @param heldFor how long the first holder has held it. Once the acquisition is compacted, this
 *     includes the time that it waited
 * @param holders the first {@link #CONTENDERS_MAX}, oldest first; never empty
 * @param holderCount the number of all holders
 * @param waiters the next {@link #CONTENDERS_MAX} to acquire it, in that order
 * @param waiterCount the number of all waiters
 * @since 0.5.0
 */
public record LockStatus(
    LockKind kind,
    String name,
    Duration heldFor,
    List<Contender> holders,
    long holderCount,
    List<Contender> waiters,
    long waiterCount) {
  /** How many holders, and how many waiters, are listed. */
  public static final int CONTENDERS_MAX = 20;

  /** Copies the lists. */
  public LockStatus {
    holders = List.copyOf(holders);
    waiters = List.copyOf(waiters);
  }

  /**
   * A holder or a waiter.
   *
   * @param instance the name of its member or client; in an election, the candidate's value; empty
   *     if unknown
   * @param lease the lease of its session
   * @param token its fencing token
   * @param age the time since its request
   */
  public record Contender(String instance, LeaseId lease, FencingToken token, Duration age) {}
}
