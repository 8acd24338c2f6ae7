package io.replistore.raft.internal.control.membership.plan;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.peers.Peer;
import io.replistore.raft.internal.common.peers.PeerState;
import io.replistore.raft.internal.common.peers.PeerTable;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.membership.autopilot.AutopilotAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;

/**
 * Decides which membership changes a leader makes by itself. A pure function, with these rules in
 * order of priority:
 *
 * <pre>
 * rule       condition                                               change
 * READMIT    a member reports a new incarnation, and its old one     renew it as a learner
 *              no longer responds
 * RESTORE    a readmitted member was a voter, and its vote is free   promote it
 * RELOCATE   the leader has reached members at new addresses         record them
 * GROW       a configured peer is a learner, and there are three     promote it
 *              members, or as many as peers
 * GROW       a configured peer is missing, empty and waiting         add it as a learner
 * AUTOPILOT  see {@link VoterPlanner}
 * </pre>
 *
 * <p>Nothing is planned ahead, so a new leader simply continues.
 */
final class MembershipPlanner {
  private MembershipPlanner() {}

  enum Rule {
    READMIT,
    RESTORE,
    RELOCATE,
    GROW,
    AUTOPILOT
  }

  record Step(Rule rule, MemberChange change, String reason) {}

  /**
   * What a leader knows.
   *
   * @param own its header
   * @param replicating the members that respond to Raft as the incarnation in {@code members}
   * @param moved the new addresses that it has verified
   * @param autopilot the autopilot's decision
   */
  record Situation(
      MemberTable members,
      PeerTable peers,
      MessageHeader own,
      OptionalInt targetVoters,
      Set<MemberId> replicating,
      SortedMap<MemberId, String> moved,
      ConfiguredPeers.Growth growth,
      AutopilotAction autopilot) {}

  /**
   * The first step that is due. Steps that have failed take turns after all others, so that one
   * that keeps failing blocks nothing.
   *
   * @param failed the changes whose last attempt failed, the oldest failure first
   */
  static Optional<Step> next(List<Step> due, List<MemberChange> failed) {
    return due.stream().min(Comparator.comparingInt(step -> failed.indexOf(step.change())));
  }

  static List<Step> due(Situation now) {
    List<Step> due = new ArrayList<>();
    boolean isFree = now.members().pending().isEmpty();
    if (isFree) {
      now.members().members().forEach(member -> rejoin(now, member).ifPresent(due::add));
    }
    if (!now.moved().isEmpty()) {
      due.add(
          new Step(
              Rule.RELOCATE,
              new MemberChange.Relocate(now.moved()),
              "the addresses are now " + now.moved()));
    }
    if (isFree && now.targetVoters().isEmpty()) {
      due.addAll(grow(now));
    }
    now.autopilot()
        .change()
        .ifPresent(change -> due.add(new Step(Rule.AUTOPILOT, change, now.autopilot().reason())));
    due.sort(Comparator.comparing(Step::rule));
    return due;
  }

  private static Optional<Step> rejoin(Situation now, MemberEntry member) {
    MemberId id = member.id();
    OptionalInt reported = now.peers().get(id).incarnation();
    if (reported.isEmpty()
        || now.peers().get(id).state(now.own()).is(PeerState.Kind.OTHER_CLUSTER)) {
      return Optional.empty();
    }
    Incarnation present = new Incarnation(id, reported.getAsInt());
    if (present.equals(member.present())) {
      long voters = now.members().members().stream().filter(MemberEntry::voter).count();
      return member.returning() && voters < now.targetVoters().orElse(Integer.MAX_VALUE)
          ? Optional.of(new Step(Rule.RESTORE, new MemberChange.Promote(id), "it was a voter"))
          : Optional.empty();
    }
    // If the old incarnation still responds, two processes have the same name.
    return now.members().replaced().contains(present) || now.replicating().contains(id)
        ? Optional.empty()
        : Optional.of(
            new Step(
                Rule.READMIT,
                new MemberChange.Renew(id, present.number()),
                "it has no data, and gets a fresh copy"));
  }

  private static List<Step> grow(Situation now) {
    String reason = "it is listed in peers";
    List<Step> steps = new ArrayList<>();
    for (MemberId id : now.growth().promotable()) {
      if (now.peers().get(id).isConfiguredAsPeer()) {
        steps.add(new Step(Rule.GROW, new MemberChange.Promote(id), reason));
      }
    }
    now.growth()
        .missing()
        .forEach((id, address) -> {
          Peer peer = now.peers().get(id);
          if (peer.presenceAt(address).isReachable()
              && peer.isConfiguredAsPeer()
              && peer.state(now.own()).is(PeerState.Kind.WAITING)) {
            steps.add(new Step(Rule.GROW, new MemberChange.AddLearner(id, address), reason));
          }
        });
    return steps;
  }
}
