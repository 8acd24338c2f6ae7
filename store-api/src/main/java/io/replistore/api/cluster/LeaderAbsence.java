package io.replistore.api.cluster;

import java.util.Set;

/**
 * The reason why a member has no leader.
 *
 * <pre>{@code
 * if (why instanceof LeaderAbsence.NoQuorum noQuorum) {
 *   System.err.println("cannot reach " + noQuorum.unreachable());
 * }
 * }</pre>
 */
public sealed interface LeaderAbsence {
  /**
   * Quorum loss: too few voters are reachable to elect a leader.
   *
   * @param unreachable the voters that do not respond
   * @param quorum the number of voters that are needed
   */
  record NoQuorum(Set<MemberId> unreachable, int quorum) implements LeaderAbsence {
    /** Stores an unmodifiable copy of {@code unreachable}. */
    public NoQuorum {
      unreachable = Set.copyOf(unreachable);
    }
  }

  /**
   * Enough voters are reachable, so a leader will be elected, usually within one or two election
   * timeouts.
   */
  record Electing() implements LeaderAbsence {}

  /** This member is waiting to be added to the cluster, or for its first contact with it. */
  record NotAdded() implements LeaderAbsence {}

  /** This member was removed from the cluster. */
  record Removed() implements LeaderAbsence {}

  /** This member has stopped itself; its {@code status()} reports the failure. */
  record Stopped() implements LeaderAbsence {}
}
