package io.replistore.api.cluster;

import io.replistore.api.Term;
import java.util.List;
import java.util.Optional;

/**
 * The health of the members of a cluster, as reported by one of them. That is the leader if it is
 * reachable, because all other members report to it.
 *
 * <pre>{@code
 * ClusterHealth health = store.cluster().health();
 * health.leaderAbsence().ifPresent(why -> System.err.println("no leader: " + why));
 * if (!health.isHealthy()) {
 *   health.members().forEach(System.err::println);
 * }
 * }</pre>
 *
 * @param reportedBy the member that made this report
 * @param leader the leader, if {@code reportedBy} knows one
 * @param term the term that {@code reportedBy} is in
 * @param leaderAbsence why there is no leader; empty if there is one
 * @param members all members, sorted by name. A {@link HealthListener} on a follower only receives
 *     that follower and the leader, because a follower does not probe other members. A new member
 *     that has not received the member list yet reports at most itself and its contacts
 */
public record ClusterHealth(
    MemberId reportedBy,
    Optional<MemberId> leader,
    Term term,
    Optional<LeaderAbsence> leaderAbsence,
    List<MemberHealth> members) {
  /** Stores an unmodifiable copy of {@code members}. */
  public ClusterHealth {
    members = List.copyOf(members);
  }

  /**
   * Returns whether there is a leader, every member is {@link MemberHealth.Condition#HEALTHY}, and
   * none reports a {@linkplain Alarm#isCritical critical} alarm, such as a full store. A voter that
   * has lost its data is not healthy until it has the data and its vote again.
   */
  public boolean isHealthy() {
    return leader.isPresent() && members.stream().allMatch(ClusterHealth::isHealthy);
  }

  private static boolean isHealthy(MemberHealth member) {
    return member.condition() == MemberHealth.Condition.HEALTHY
        && member.report().stream().flatMap(r -> r.alarms().stream()).noneMatch(Alarm::isCritical);
  }
}
