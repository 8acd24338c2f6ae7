package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.api.cluster.MemberId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks how long each member has been reachable or unreachable for this leader. Time only advances
 * while the leader polls: each round counts for the time since the previous one, but at most {@link
 * #stepMax}. So a paused leader or a suspended machine triggers nothing, although by its clock all
 * other members would have been silent for too long. A new leader starts at zero.
 *
 * <p>Not thread-safe.
 */
public final class FailureDetector {
  private final Duration stepMax;
  private final Map<MemberId, Seen> seen = new HashMap<>();
  private Duration time = Duration.ZERO;
  private Duration votersChanged = Duration.ZERO;
  private Set<MemberId> voters = Set.of();

  /** Since when a member has been reachable, or unreachable. */
  private record Seen(boolean responds, Duration since) {}

  /** A detector for which one round counts for at most {@code stepMax}. */
  public FailureDetector(Duration stepMax) {
    this.stepMax = stepMax;
  }

  /** Called when this member becomes the leader. */
  public void begin() {
    seen.clear();
    time = Duration.ZERO;
    votersChanged = Duration.ZERO;
    voters = Set.of();
  }

  /**
   * Records a polling round.
   *
   * @param sinceLast the time since the last round
   * @param present all members
   * @param responding the members that responded
   * @param voting the voters
   */
  public void onRound(
      Duration sinceLast,
      Collection<MemberId> present,
      Set<MemberId> responding,
      Set<MemberId> voting) {
    time = time.plus(sinceLast.compareTo(stepMax) > 0 ? stepMax : sinceLast);
    seen.keySet().retainAll(present);
    for (MemberId id : present) {
      boolean responds = responding.contains(id);
      Seen last = seen.get(id);
      if (last == null || last.responds() != responds) {
        seen.put(id, new Seen(responds, time));
      }
    }
    if (!voters.equals(voting)) {
      voters = Set.copyOf(voting);
      votersChanged = time;
    }
  }

  public Duration leading() {
    return time;
  }

  public Duration sinceVotersChanged() {
    return time.minus(votersChanged);
  }

  /** Whether {@code id} responded to the last poll. */
  public boolean responds(MemberId id) {
    Seen last = seen.get(id);
    return last != null && last.responds();
  }

  /** How long {@code id} has been reachable, or unreachable. */
  public Duration lasting(MemberId id) {
    Seen last = seen.get(id);
    return last == null ? Duration.ZERO : time.minus(last.since());
  }
}
