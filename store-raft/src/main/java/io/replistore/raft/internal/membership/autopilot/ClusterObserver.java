package io.replistore.raft.internal.membership.autopilot;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.health.MemberState;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.ReplicationControl;
import io.replistore.raft.internal.membership.autopilot.ClusterObservation.Intent;
import io.replistore.raft.internal.membership.autopilot.ClusterObservation.Known;
import io.replistore.raft.internal.membership.autopilot.ClusterObservation.Newcomer;
import io.replistore.raft.internal.membership.autopilot.ClusterObservation.Progress;
import io.replistore.raft.internal.membership.change.MembershipLeader;
import io.replistore.raft.internal.membership.health.MemberReports;
import io.replistore.raft.internal.wire.MemberSettings;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the leader's knowledge of all instances: their settings, their reachability, and how
 * much of the data they have. One thread at a time, unless noted otherwise.
 */
final class ClusterObserver {
  private static final Logger log = LoggerFactory.getLogger(ClusterObserver.class);

  /** A polling round counts for at most this many election timeouts. */
  private static final int TIMEOUTS_PER_ROUND = 10;

  /** How many newcomers the leader tries to reach after each round. */
  private static final int CONCURRENT_PROBES_MAX = 8;

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final MemberReports reports;
  private final ReplicationControl replication;
  private final SettingsReporter self;
  private final SettingsRegistry settings;
  private final FailureDetector watch;
  private long lastRoundNanos;

  ClusterObserver(
      MemberContext context,
      MemberReports reports,
      ReplicationControl replication,
      SettingsReporter self) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.reports = reports;
    this.replication = replication;
    this.self = self;
    Duration longest = config.electionTimeout().multipliedBy(TIMEOUTS_PER_ROUND);
    this.settings = new SettingsRegistry(context.ticker(), longest.multipliedBy(2));
    this.watch = new FailureDetector(longest);
  }

  /** The settings that instances have announced. Any thread. */
  SettingsRegistry settings() {
    return settings;
  }

  /** The time that this leader has observed. */
  Duration time() {
    return watch.leading();
  }

  /** Called when this member becomes the leader. */
  void begin() {
    lastRoundNanos = context.ticker().nanos();
    watch.begin();
  }

  /** Called after each polling round. */
  void onRound() {
    long now = context.ticker().nanos();
    settings.check(members.table());
    watch.onRound(
        Duration.ofNanos(now - lastRoundNanos),
        members.table().members().stream().map(MemberEntry::id).toList(),
        responding(),
        Set.copyOf(members.voters()));
    lastRoundNanos = now;
  }

  /**
   * The members that responded to the last poll and are serving, including this one. Any thread.
   */
  private Set<MemberId> responding() {
    Set<MemberId> responding = new HashSet<>(members.others());
    responding.removeIf(id -> !reports.isServing(id));
    responding.add(members.self());
    return responding;
  }

  /** Those of {@link #responding} that a quorum can rely on. Any thread. */
  Set<MemberId> dependable() {
    Set<MemberId> dependable = responding();
    dependable.removeIf(id -> reports.isIn(id, MemberState.STALLED));
    return dependable;
  }

  /**
   * The inputs for the next step.
   *
   * @param obstacle a reason that blocks every step, if one is already known
   */
  ClusterObservation observation(int votersWanted, Optional<String> obstacle) {
    MemberTable table = members.table();
    List<MemberSettings> newcomers =
        settings.newcomers(table).stream().filter(one -> disagreement(one).isEmpty()).toList();
    newcomers.stream()
        .filter(one -> !settings.isReached(one.member()))
        .limit(CONCURRENT_PROBES_MAX)
        .forEach(this::reach);
    return new ClusterObservation(
        votersWanted,
        config.patience(),
        config.learnersMax(),
        obstacle.or(() -> obstacle(table)),
        sinceVotersChanged(),
        table.members().stream().map(this::known).toList(),
        newcomers.stream()
            .filter(one -> settings.isReached(one.member()))
            .map(one -> new Newcomer(one.member(), one.address()))
            .toList());
  }

  /** A new leader does not know of earlier changes. */
  private Duration sinceVotersChanged() {
    return Collections.min(List.of(watch.sinceVotersChanged(), time()));
  }

  private Optional<String> obstacle(MemberTable table) {
    if (table.isEmpty()) {
      return Optional.of("the cluster is bootstrapping");
    }
    if (!table.version().supports(Feature.AUTOPILOT)) {
      return Optional.of("some members may run an older release");
    }
    if (table.heldBy().isPresent()) {
      return Optional.of("autopilot is paused by " + table.heldBy().get());
    }
    if (table.pending().isPresent()) {
      return Optional.of(
          "a membership change for " + table.pending().get().change().member() + " is in progress");
    }
    return members.others().stream()
        .filter(watch::responds)
        .flatMap(id -> disagreementWith(id).stream())
        .findFirst();
  }

  private Optional<String> disagreementWith(MemberId id) {
    Optional<MemberSettings> reported = settings.of(id);
    return reported.isPresent()
        ? disagreement(reported.get())
        : Optional.of(id + " is configured without voters, or runs an older release");
  }

  /** How the options of another instance differ from those of this leader; empty if they do not. */
  private Optional<String> disagreement(MemberSettings other) {
    boolean hasNone = other.neverVotes() && other.voters() == 0;
    boolean isSame =
        other.voters() == config.voters().orElse(0) && other.patience().equals(config.patience());
    return hasNone || isSame
        ? Optional.empty()
        : Optional.of(
            String.format(
                "%s is configured with voters %d and patience %s, and the leader with %d and %s",
                other.member(),
                other.voters(),
                other.patience(),
                config.voters().orElse(0),
                config.patience()));
  }

  private Known known(MemberEntry member) {
    MemberId id = member.id();
    boolean isSelf = id.equals(members.self());
    Optional<MemberSettings> reported = isSelf ? Optional.of(self.own()) : settings.of(id);
    return new Known(
        id,
        member.voter(),
        reported.map(ClusterObserver::intent).orElse(Intent.MAY_VOTE),
        reported.map(MemberSettings::zone).orElse(""),
        watch.responds(id),
        watch.lasting(id),
        isSelf ? Progress.CAUGHT_UP : progress(id),
        reports.isIn(id, MemberState.REPLACING_VOTER));
  }

  private static Intent intent(MemberSettings reported) {
    if (reported.leaves()) {
      return Intent.LEAVES;
    }
    return reported.neverVotes() ? Intent.NEVER_VOTES : Intent.MAY_VOTE;
  }

  private Progress progress(MemberId id) {
    long applied =
        reports
            .lastReport(id)
            .flatMap(MemberReports.LastReport::report)
            .map(MemberReport::appliedIndex)
            .orElse(0L);
    if (applied == 0 || replication.isSendingSnapshot(id)) {
      return Progress.COPYING;
    }
    return MembershipLeader.isReady(applied, reports.ownCommittedIndex())
        ? Progress.CAUGHT_UP
        : Progress.BEHIND;
  }

  /**
   * Why an instance is not admitted while its options differ; empty if there is no such instance.
   */
  Optional<String> excluded() {
    return settings.newcomers(members.table()).stream()
        .flatMap(one -> disagreement(one).stream())
        .findFirst();
  }

  /** Verifies that a joining instance is reachable at the address that it announced. */
  private void reach(MemberSettings newcomer) {
    CompletableFuture<?> unused =
        context
            .calls()
            .callAt(
                newcomer.address(),
                newcomer.member(),
                RpcCodec.Kind.REPORT,
                RpcCodec.encodeMember(members.self()),
                reports.timeout())
            .handle(
                (response, error) -> onTried(newcomer, response instanceof RpcCodec.Response.Done));
  }

  private boolean onTried(MemberSettings newcomer, boolean isReached) {
    boolean isChange = settings.onTried(newcomer, isReached);
    if (isChange && !isReached) {
      log.warn(
          "a joining instance is unreachable at its configured address store={} member={} other={} address={}",
          members.cluster(),
          members.self(),
          newcomer.member(),
          newcomer.address());
    }
    return isChange;
  }
}
