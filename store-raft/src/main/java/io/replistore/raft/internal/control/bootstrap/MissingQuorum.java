package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.HealthReasons;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.identity.RecoveryPoint;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.PeerState.Kind;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains why the voters cannot elect a leader, and what a person can do about it. */
public final class MissingQuorum {
  private static final String GUIDE = "see the disaster recovery guide (RaftRecovery)";

  private final Members members;
  private final KnownPeers peers;
  private final List<MemberId> voters;
  private final long lastIndex;
  private final boolean isDamaged;

  private MissingQuorum(Members members, KnownPeers peers, long lastIndex, boolean isDamaged) {
    this.lastIndex = lastIndex;
    this.members = members;
    this.peers = peers;
    this.isDamaged = isDamaged;
    voters = members.voters();
  }

  /**
   * The explanation; empty if a majority is able to vote.
   *
   * @param isDamaged whether this member is waiting for a repair
   */
  public static Optional<String> explain(
      Members members, KnownPeers peers, long lastIndex, boolean isDamaged) {
    MissingQuorum quorum = new MissingQuorum(members, peers, lastIndex, isDamaged);
    return !isDamaged && members.awaitsAdmission() && !peers.own().hasEntries()
        ? Optional.of(quorum.admission())
        : quorum.unfinishedBootstrap().or(quorum::lostMajority);
  }

  /** Only a member with the table can distinguish a growing cluster from one that lost its data. */
  private String admission() {
    List<MemberId> informed =
        members.others().stream().filter(id -> peers.state(id).mayHaveData()).toList();
    return HealthReasons.NO_OWN_DATA
        + " and is waiting for a leader to admit it; "
        + (informed.isEmpty()
            ? "start the members that have data. If their data is lost, restart all initial members with empty directories, or "
                + GUIDE
            : "if this persists, check the log of a member that has data: " + informed);
  }

  /** A cluster turned up between this member's first log entry and its commit. */
  private Optional<String> unfinishedBootstrap() {
    ClusterId own = peers.own().clusterId();
    if (own.isCertain() || !ClusterId.isOfNewCluster(own.id()) || !peers.own().hasEntries()) {
      return Optional.empty();
    }
    return members.others().stream()
        .filter(id ->
            peers.get(id).header().filter(peer -> isAnother(peer.clusterId(), own)).isPresent())
        .findFirst()
        .map(id ->
            "this member began to bootstrap a cluster, but member "
                + id
                + " has the data of another one; if this persists, restart this member with an empty directory");
  }

  private static boolean isAnother(ClusterId theirs, ClusterId own) {
    return theirs.isCertain() && theirs.id() != own.id();
  }

  private Optional<String> lostMajority() {
    List<MemberId> damaged =
        voters(id -> id.equals(members.self()) ? isDamaged : peers.state(id).is(Kind.DAMAGED));
    List<MemberId> empty = voters(id -> !damaged.contains(id) && peers.hasLostItsData(id));
    List<MemberId> stopped =
        voters(id -> peers.state(id).hasStopped() && !damaged.contains(id) && !empty.contains(id));
    List<MemberId> silent = voters(id -> peers.get(id).hasMissedRequest());
    if (leavesMajority(Stream.of(damaged, empty, stopped, silent).mapToInt(List::size).sum())) {
      return Optional.empty();
    }
    if (!leavesMajority(empty.size())) {
      return Optional.of(
          "a majority of the cluster has lost its data: "
              + empty
              + HealthReasons.EMPTY_VOTERS
              + ". Bring back one of the original directories, or "
              + GUIDE
              + howToForce());
    }
    List<String> findings = new ArrayList<>();
    addIfAny(findings, silent, " unreachable");
    addIfAny(findings, stopped, " stopped after a failure");
    addIfAny(findings, damaged, " damaged");
    addIfAny(findings, empty, HealthReasons.EMPTY_VOTERS);
    String remedy;
    if (!leavesMajority(damaged.size() + empty.size())) {
      remedy =
          HealthReasons.NO_REPAIR
              + ", so the cluster does not resume by itself. Stop all members, compare their directories with 'replistore inspect', and run 'replistore recover' on the one with the newest data; "
              + GUIDE;
    } else if (stopped.isEmpty()) {
      remedy = "Start the members that have data, or fix the network";
    } else {
      remedy = "Fix the failure that a stopped member has logged, and restart it";
    }
    return Optional.of("no quorum: " + String.join(", and ", findings) + ". " + remedy);
  }

  private List<MemberId> voters(Predicate<MemberId> test) {
    return voters.stream().filter(test).sorted().toList();
  }

  private boolean leavesMajority(int missing) {
    return missing == 0 || voters.size() - missing > voters.size() / 2;
  }

  private static void addIfAny(List<String> findings, List<MemberId> ids, String finding) {
    if (!ids.isEmpty()) {
      findings.add(ids + finding);
    }
  }

  private String howToForce() {
    return peers.own().hasEntries() && !isDamaged
        ? ". To continue with this member's data and lose any later writes, restart it with forceNewCluster="
            + new RecoveryPoint(
                members.self().name(), ClusterId.text(peers.own().clusterId().id()), lastIndex)
        : "";
  }
}
