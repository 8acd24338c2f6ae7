package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.Peer;
import io.replistore.raft.internal.common.peers.PeerTable;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Intent;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Known;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Newcomer;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Progress;
import io.replistore.raft.internal.control.membership.change.MembershipLeader;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Derives the autopilot's input from the table of peers, for one term of this leader. Not
 * thread-safe.
 */
public final class ClusterObserver {
  /** A polling round counts for at most this many election timeouts. */
  private static final int TIMEOUTS_PER_ROUND = 10;

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final Prober prober;
  private final ReplicationControl replication;
  private final SettingsReporter self;
  private final FailureDetector detector;
  private long lastRoundNanos;

  public ClusterObserver(
      MemberContext context, Prober prober, ReplicationControl replication, SettingsReporter self) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.prober = prober;
    this.replication = replication;
    this.self = self;
    detector = new FailureDetector(config.electionTimeout().multipliedBy(TIMEOUTS_PER_ROUND));
  }

  /** The time that this leader has observed. */
  public Duration time() {
    return detector.leading();
  }

  /** Called when this member becomes the leader. */
  public void begin() {
    lastRoundNanos = context.ticker().nanos();
    detector.begin();
  }

  /** Called after each polling round. */
  public void onRound() {
    long now = context.ticker().nanos();
    List<MemberId> all = members.table().members().stream().map(MemberEntry::id).toList();
    Set<MemberId> serving =
        all.stream()
            .filter(id -> id.equals(members.self()) || prober.known().isServing(id))
            .collect(Collectors.toSet());
    detector.onRound(
        Duration.ofNanos(now - lastRoundNanos), all, serving, Set.copyOf(members.voters()));
    lastRoundNanos = now;
  }

  /** The instances that want to join and agree with this leader's options, in arrival order. */
  public List<MemberSettings> candidates(PeerTable peers) {
    return peers.newcomers(members.table()).stream()
        .filter(one -> disagreement(one).isEmpty())
        .toList();
  }

  /**
   * Whether the leader has reached a candidate, and knows which incarnation to admit. An instance
   * may learn of the cluster only from the leader's first call, and chooses its incarnation then.
   */
  public static boolean isAdmissible(MemberSettings candidate, PeerTable peers) {
    Peer peer = peers.get(candidate.member());
    return peer.presenceAt(candidate.address()).isReachable() && peer.incarnation().isPresent();
  }

  /**
   * The inputs for the next step.
   *
   * @param obstacle a reason that blocks every step, if one is already known
   */
  public ClusterObservation observation(
      PeerTable peers, int targetVoters, Optional<String> obstacle) {
    MemberTable table = members.table();
    return new ClusterObservation(
        targetVoters,
        config.autopilotGracePeriod(),
        config.learnersMax(),
        obstacle.or(() -> obstacle(table, peers)),
        sinceVotersChanged(),
        table.members().stream().map(member -> known(member, peers.get(member.id()))).toList(),
        candidates(peers).stream()
            .filter(one -> isAdmissible(one, peers))
            .map(one -> new Newcomer(one.member(), one.address()))
            .toList());
  }

  /** A new leader does not know of earlier changes. */
  private Duration sinceVotersChanged() {
    return Collections.min(List.of(detector.sinceVotersChanged(), time()));
  }

  private Optional<String> obstacle(MemberTable table, PeerTable peers) {
    if (table.clusterId() == 0) {
      return Optional.of("the cluster is bootstrapping");
    }
    if (table.pausedBy().isPresent()) {
      return Optional.of("autopilot is paused by " + table.pausedBy().get());
    }
    if (table.pending().isPresent()) {
      return Optional.of(
          "a membership change for " + table.pending().get().change().member() + " is in progress");
    }
    return members.others().stream()
        .filter(detector::responds)
        .flatMap(id -> disagreementWith(id, peers.get(id)).stream())
        .findFirst();
  }

  private Optional<String> disagreementWith(MemberId id, Peer peer) {
    Optional<MemberSettings> reported = peer.settings();
    return reported.isPresent()
        ? disagreement(reported.get())
        : Optional.of(id + " is configured without voters");
  }

  /** How the options of another instance differ from those of this leader; empty if they do not. */
  private Optional<String> disagreement(MemberSettings other) {
    boolean hasNone = other.neverVotes() && other.voters() == 0;
    boolean isSame =
        other.voters() == config.voters().orElse(0)
            && other.gracePeriod().equals(config.autopilotGracePeriod());
    return hasNone || isSame
        ? Optional.empty()
        : Optional.of(
            String.format(
                "%s is configured with voters %d and autopilotGracePeriod %s, and the leader with %d and %s",
                other.member(),
                other.voters(),
                other.gracePeriod(),
                config.voters().orElse(0),
                config.autopilotGracePeriod()));
  }

  private Known known(MemberEntry member, Peer peer) {
    MemberId id = member.id();
    boolean isSelf = id.equals(members.self());
    Optional<MemberSettings> reported = isSelf ? Optional.of(self.own()) : peer.settings();
    return new Known(
        id,
        member.voter(),
        reported.map(ClusterObserver::intent).orElse(Intent.MAY_VOTE),
        reported.map(MemberSettings::zone).orElse(""),
        detector.responds(id),
        detector.lasting(id),
        isSelf ? Progress.CAUGHT_UP : progress(id, peer),
        peer.isIn(MemberState.REPLACING_VOTER));
  }

  private static Intent intent(MemberSettings reported) {
    if (reported.leaves()) {
      return Intent.LEAVES;
    }
    return reported.neverVotes() ? Intent.NEVER_VOTES : Intent.MAY_VOTE;
  }

  private Progress progress(MemberId id, Peer peer) {
    long applied = peer.lastReport().map(MemberReport::appliedIndex).orElse(0L);
    if (applied == 0 || replication.isSendingSnapshot(id)) {
      return Progress.COPYING;
    }
    return MembershipLeader.isReady(applied, prober.self().committedIndex())
        ? Progress.CAUGHT_UP
        : Progress.BEHIND;
  }

  /**
   * Why an instance is not admitted while its options differ; empty if there is no such instance.
   */
  public Optional<String> excluded(PeerTable peers) {
    return peers.newcomers(members.table()).stream()
        .flatMap(one -> disagreement(one).stream())
        .findFirst();
  }
}
