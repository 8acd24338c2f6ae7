package io.replistore.raft.internal.data.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.SpaceReport;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps the {@link ClusterSpace} up to date. Each member exchanges reports directly with the
 * voters, so a change of leader loses nothing. A cluster with ample space sends no reports. Any
 * thread; no method blocks.
 */
final class SpaceExchange {
  private final MemberContext context;
  private final Members members;
  private final Function<MemberId, SpaceReport> ownReport;
  private final Runnable onLeaderAsked;
  private final Set<MemberId> inFlight = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private final Map<MemberId, SpaceReport> reports = new LinkedHashMap<>();

  @GuardedBy("this")
  private final Set<MemberId> silent = new HashSet<>();

  private volatile ClusterSpace cluster = ClusterSpace.UNKNOWN;
  private volatile Optional<SpaceReport> blockingVoter = Optional.empty();

  /**
   * Sends nothing before the first {@link #round}.
   *
   * @param ownReport returns this member's report for a receiver
   * @param onLeaderAsked follows each exchange with the leader, also one that has failed
   */
  SpaceExchange(
      MemberContext context, Function<MemberId, SpaceReport> ownReport, Runnable onLeaderAsked) {
    this.onLeaderAsked = onLeaderAsked;
    this.context = context;
    this.members = context.members();
    this.ownReport = ownReport;
  }

  ClusterSpace cluster() {
    return cluster;
  }

  /** {@link ClusterSpace#blockingVoter}, without its cost on each write. */
  Optional<SpaceReport> blockingVoter() {
    return blockingVoter;
  }

  /** Exchanges reports with each member for which space matters on either side. */
  void round() {
    record(ownReport.apply(members.self()));
    boolean concernsAll = isLimited(members.self()) || !cluster.fullVoters().isEmpty();
    for (MemberId peer : peers()) {
      boolean areBothLearners =
          !members.isVoter() && members.learners().contains(peer) && !isLeader(peer);
      if (isLimited(peer) || (concernsAll && !areBothLearners)) {
        exchange(peer);
      }
    }
  }

  /** A member that is far behind may not have its leader in its table. */
  private List<MemberId> peers() {
    return Stream.concat(
            members.contacts().stream(), Stream.ofNullable(context.leadership().view().leader()))
        .filter(peer -> !peer.equals(members.self()))
        .distinct()
        .toList();
  }

  private synchronized boolean isLimited(MemberId member) {
    SpaceReport last = reports.get(member);
    return last != null && last.level() != SpaceReport.Level.AMPLE;
  }

  private boolean isLeader(MemberId peer) {
    return peer.equals(context.leadership().view().leader());
  }

  private void exchange(MemberId peer) {
    SpaceReport sent = ownReport.apply(peer);
    if (inFlight.add(peer)) {
      Retries.begin(
          () -> context.calls().call(peer, PeerCall.SPACE, sent, context.config().requestTimeout()),
          (response, failure) -> {
            inFlight.remove(peer);
            if (failure != null) {
              onFailure(peer);
            } else {
              onReport(response);
              SpaceReport now = ownReport.apply(peer);
              if (now.level() != sent.level()
                  || (now.level().isFull() && now.isReclaiming() != sent.isReclaiming())) {
                exchange(peer);
              }
            }
            if (isLeader(peer)) {
              onLeaderAsked.run();
            }
          });
    }
  }

  /** Whether a full voter stops the puts depends on who else responds, so this asks at once. */
  void onReport(SpaceReport report) {
    boolean wasAnyFull = !cluster.fullVoters().isEmpty();
    record(report);
    if (!wasAnyFull && !cluster.fullVoters().isEmpty()) {
      context.timing().retries().soon(this::round);
    }
  }

  private synchronized void record(SpaceReport report) {
    reports.put(report.member(), report);
    silent.remove(report.member());
    publish();
  }

  private synchronized void onFailure(MemberId peer) {
    silent.add(peer);
    publish();
  }

  @GuardedBy("this")
  private void publish() {
    List<MemberId> peers = peers();
    reports.keySet().removeIf(member -> !member.equals(members.self()) && !peers.contains(member));
    silent.retainAll(peers);
    cluster = new ClusterSpace(members.voters(), List.copyOf(reports.values()), Set.copyOf(silent));
    blockingVoter = cluster.blockingVoter();
  }
}
