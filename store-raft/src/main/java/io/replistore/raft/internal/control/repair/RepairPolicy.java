package io.replistore.raft.internal.control.repair;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.peers.PeerState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether a damaged member may give up its data. A pure function; the first matching row
 * applies:
 *
 * <pre>
 * situation                                                          decision
 * it has no vote, and a person restored or recovered its cluster     REPAIR
 * no leader responds                                                 WAIT
 * the cluster has no ID yet, so it cannot readmit a member           WAIT
 * it was replaced, and its successor runs                            STOP
 * the leader sees a running member with this name                    WAIT
 * the healthy other voters are no majority of all voters             WAIT
 * another member is receiving its copy                               YIELD
 * a damaged member with a lower name has not begun yet (bounded)     YIELD
 * otherwise                                                          REPAIR
 * </pre>
 *
 * <p>Every acknowledged write is on a majority of the voters. A majority without this member shares
 * a member with each of those, so no write can exist only here and on members that are down. Only
 * reports from after this member stopped count: of two members that fail together, at least one
 * therefore sees the other as failed.
 */
final class RepairPolicy {
  /** How long to wait for a damaged member to go first. Its self-repair may be disabled. */
  static final Duration YIELD_MAX = Duration.ofSeconds(30);

  /** How long a report from before this member stopped may take to reach the leader. */
  static final Duration REPORT_DELAY_MAX = Duration.ofSeconds(2);

  private RepairPolicy() {}

  /**
   * The input of the decision.
   *
   * @param isReplaced whether the cluster has admitted a newer incarnation of this member
   * @param stoppedFor how long this member had been stopped when it began the survey
   * @param yieldedFor how long the decision has been {@link Action#YIELD}
   */
  record Observation(
      MemberId self,
      boolean isReplaced,
      PeerReports peerReports,
      Duration stoppedFor,
      Duration yieldedFor) {}

  enum Action {
    /** The data must not be touched. */
    WAIT,
    /** It is another member's turn. */
    YIELD,
    /** The member must never rejoin, or two processes would take turns under one name. */
    STOP,
    REPAIR
  }

  /** An action, and the reason to show to the operator. */
  record Decision(Action action, String reason) {}

  /** Whether the others could ever be a majority. */
  static boolean isPossible(MemberId self, List<MemberId> voters) {
    return voters.stream().filter(id -> !id.equals(self)).count() > voters.size() / 2;
  }

  static Decision decide(Observation now) {
    if (now.peerReports().isSuperseded()) {
      return new Decision(Action.REPAIR, "the cluster was restored or recovered");
    }
    Optional<ClusterHealth> known = now.peerReports().leadersView();
    if (known.isEmpty() || known.get().leader().filter(id -> !id.equals(now.self())).isEmpty()) {
      return new Decision(
          Action.WAIT,
          "no leader with this member's cluster ID responds: start a majority of the voters with their data, or see the disaster recovery guide. After a recovery or restore, restart this member with an empty directory");
    }
    ClusterHealth cluster = known.get();
    if (!now.peerReports().hasClusterId()) {
      return new Decision(Action.WAIT, "the cluster has no ID yet, so it cannot readmit a member");
    }

    if (now.isReplaced() && names(cluster, member -> isRunning(member, now)).contains(now.self())) {
      return new Decision(Action.STOP, "a newer incarnation of this member is running");
    }
    if (names(cluster, member -> !hasFailed(member)).contains(now.self())) {
      return new Decision(Action.WAIT, "the leader still reports this member as running");
    }
    List<MemberId> voters = voters(cluster);
    List<MemberId> intact =
        names(cluster, member -> member.member().voter() && isIntact(member, cluster, now));
    if (intact.size() <= voters.size() / 2) {
      return new Decision(
          Action.WAIT,
          "only " + intact + " of the voters " + voters + " are healthy: start or fix the others");
    }
    List<MemberId> first = names(cluster, member -> goesFirst(member, now));
    return first.isEmpty()
        ? new Decision(Action.REPAIR, "the voters " + intact + " have the data")
        : new Decision(Action.YIELD, first + " must be repaired first");
  }

  static List<MemberId> voters(ClusterHealth cluster) {
    return names(cluster, member -> member.member().voter());
  }

  private static List<MemberId> names(ClusterHealth cluster, Predicate<MemberHealth> test) {
    return cluster.members().stream().filter(test).map(member -> member.member().id()).toList();
  }

  private static boolean hasFailed(MemberHealth member) {
    return member.condition() == Condition.STOPPED || member.condition() == Condition.UNREACHABLE;
  }

  /** Judged by a report that is too recent to be this member's own from before it stopped. */
  private static boolean isRunning(MemberHealth member, Observation now) {
    Duration ageMax = now.stoppedFor().minus(REPORT_DELAY_MAX);
    return !hasFailed(member)
        && member.lastContact().filter(age -> age.compareTo(ageMax) <= 0).isPresent();
  }

  private static boolean isIntact(MemberHealth member, ClusterHealth cluster, Observation now) {
    return member.condition() == Condition.HEALTHY
        && member.report().map(PeerState::of).filter(PeerState::isIntact).isPresent()
        && !isCorrupt(member)
        && member.report().filter(report -> report.term().equals(cluster.term())).isPresent()
        && member.lastContact().filter(age -> age.compareTo(now.stoppedFor()) <= 0).isPresent();
  }

  private static boolean isCorrupt(MemberHealth member) {
    return member.report().filter(report -> report.alarms().contains(Alarm.CORRUPT)).isPresent();
  }

  private static boolean goesFirst(MemberHealth member, Observation now) {
    MemberId id = member.member().id();
    if (id.equals(now.self()) || !isCorrupt(member)) {
      return false;
    }
    if (member
        .report()
        .map(PeerState::of)
        .filter(state -> state.is(PeerState.Kind.DAMAGED))
        .isEmpty()) {
      return member.condition() == Condition.LAGGING;
    }
    return id.compareTo(now.self()) < 0 && now.yieldedFor().compareTo(YIELD_MAX) < 0;
  }
}
