package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.internal.Log;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Logs state changes of a running member for operators, one line per change. It compares successive
 * observations, so short-lived flapping is not logged. Warnings include the remedy.
 */
public final class OperatorEvents {
  /** How long a leader or member must be missing before a warning is logged. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The same for an empty peer, which has no leader until the leader has found and added it. */
  static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(30);

  private static final String OF_MEMBER = " store={} member={} other={} address={} role={}";
  private static final String ADDED = "member added" + OF_MEMBER;
  private static final String CHANGED = "member updated" + OF_MEMBER;

  private final Log log;
  private final String store;
  private final MemberId self;
  private final Ticker ticker;
  private Optional<MemberId> leader = Optional.empty();
  private long term;
  private long leaderlessSince;
  private boolean isLossLogged;
  private String loggedReason = "";
  private long reasonLoggedNanos;
  private final Map<MemberId, Long> silentSince = new HashMap<>();
  private final Set<MemberId> silent = new HashSet<>();
  private Map<MemberId, Member> members = Map.of();
  private boolean isFull;
  private long compacted;
  private long snapshotsTaken;
  private long snapshotsReceived;

  /**
   * An observation of a member.
   *
   * @param health the leader, and which members are reachable
   * @param reason why there is no leader, if known
   * @param members the replicated member table; empty until this member has it
   * @param awaitsAdmission whether this is an empty peer that an existing cluster has yet to admit
   * @param isFull whether the quota is reached
   * @param compactRevision the start of the readable history
   * @param snapshots how many were taken and received
   */
  public record Observation(
      ClusterHealth health,
      Optional<String> reason,
      List<Member> members,
      boolean awaitsAdmission,
      boolean isFull,
      long compactRevision,
      StoreMetrics.Snapshots snapshots) {}

  /**
   * A log of the changes after {@code first}.
   *
   * @param store the cluster name, which appears in every line, as does the member {@code self}
   * @param first the initial state, which is not logged as a change
   */
  public OperatorEvents(Log log, String store, MemberId self, Ticker ticker, Observation first) {
    this.log = log;
    this.store = store;
    this.self = self;
    this.ticker = ticker;
    leaderlessSince = ticker.nanos();
    isFull = first.isFull();
    compacted = first.compactRevision();
    snapshotsTaken = first.snapshots().made();
    snapshotsReceived = first.snapshots().installed();
  }

  /**
   * Logs that the cluster knows this member by the address {@code known}, not the configured one.
   */
  public static void logMove(Log log, RaftStoreConfig config, String known) {
    log.info(
        "configured address differs from the one in the member table; notifying the other members"
            + " store={} member={} configured={} known={}",
        config.clusterName(),
        config.self(),
        config.selfAddress(),
        known);
  }

  /** Logs what has changed since the last observation. One thread at a time. */
  public void check(Observation now) {
    checkLeader(now.health(), now.reason(), now.awaitsAdmission() ? ADMISSION_TIMEOUT : TIMEOUT);
    checkSilence(now.health());
    checkMembers(now.members());
    checkData(now);
  }

  private void checkLeader(ClusterHealth health, Optional<String> reason, Duration timeout) {
    if (health.leader().isPresent()) {
      long newTerm = health.term().value();
      if (isLossLogged && leader.isPresent()) { // A first leader is no recovery.
        log.info(
            "quorum regained store={} member={} leader={} term={} seconds={}",
            store,
            self,
            health.leader().get(),
            newTerm,
            Duration.ofNanos(ticker.nanos() - leaderlessSince).toSeconds());
      } else if (!health.leader().equals(leader) || newTerm != term) {
        log.info(
            "leader elected store={} member={} leader={} term={}",
            store,
            self,
            health.leader().get(),
            newTerm);
      }
      leader = health.leader();
      term = newTerm;
      leaderlessSince = ticker.nanos();
      isLossLogged = false;
      loggedReason = "";
    } else if (isOver(leaderlessSince, timeout)) {
      if (reason.isPresent() && isReasonNeeded(health)) {
        logReason(reason.get());
      } else if (!isLossLogged) {
        isLossLogged = logLoss(health);
      }
    }
  }

  /** Whether members are reachable but still do not elect a leader. */
  private static boolean isReasonNeeded(ClusterHealth health) {
    LeaderAbsence absence = health.leaderAbsence().orElseGet(LeaderAbsence.Electing::new);
    return absence instanceof LeaderAbsence.Electing
        || (absence instanceof LeaderAbsence.NoQuorum lost
            && lost.unreachable().stream().allMatch(id -> errorOf(health, id).isEmpty()));
  }

  /**
   * Logged even after a general warning, because starting members or waiting would not help, and
   * again when it changes, because the remedy changes with it.
   */
  private void logReason(String reason) {
    if (loggedReason.isEmpty()
        || (!reason.equals(loggedReason) && isOver(reasonLoggedNanos, TIMEOUT))) {
      log.warn("no leader: {} store={} member={}", reason, store, self);
      loggedReason = reason;
      reasonLoggedNanos = ticker.nanos();
      isLossLogged = true;
    }
  }

  /** Returns whether anything was logged; a stopped member logs its failure elsewhere. */
  private boolean logLoss(ClusterHealth health) {
    LeaderAbsence absence = health.leaderAbsence().orElseGet(LeaderAbsence.Electing::new);
    switch (absence) {
      case LeaderAbsence.NoQuorum lost ->
          log.warn(
              "no quorum, writes are unavailable: start the unreachable members or fix the network store={} member={} unreachable={} quorum={}",
              store,
              self,
              lost.unreachable().stream().sorted().map(id -> id + errorOf(health, id)).toList(),
              lost.quorum());
      case LeaderAbsence.Electing _ ->
          log.warn(
              "no leader although a quorum is reachable: if this persists, compare the members' peers settings, and check that each can connect to the others store={} member={}",
              store,
              self);
      case LeaderAbsence.NotAdded _ ->
          log.warn(
              "not a member yet: add this member through an existing one, unless all are configured with voters (autopilot then adds it); to bootstrap a new cluster, configure its initial members with peers or initialMembers store={} member={}",
              store,
              self);
      case LeaderAbsence.Removed _, LeaderAbsence.Stopped _ -> {
        return false;
      }
    }
    return true;
  }

  private static String errorOf(ClusterHealth health, MemberId id) {
    return health.members().stream()
        .filter(member -> member.member().id().equals(id))
        .flatMap(member -> member.lastError().stream())
        .findFirst()
        .map(error -> " (" + error + ")")
        .orElse("");
  }

  /** Only the leader monitors all other members. */
  private void checkSilence(ClusterHealth health) {
    if (!health.leader().equals(Optional.of(self))) {
      silentSince.clear();
      silent.clear();
      return;
    }
    for (MemberHealth other : health.members()) {
      MemberId id = other.member().id();
      if (other.condition() != Condition.UNREACHABLE) {
        silentSince.remove(id);
        if (silent.remove(id)) {
          log.info("member is reachable again store={} member={} other={}", store, self, id);
        }
      } else if (isOver(silentSince.computeIfAbsent(id, key -> ticker.nanos()), TIMEOUT)
          && silent.add(id)) {
        log.warn(
            "member is unreachable: start it, or replace it if it is permanently lost store={} member={} other={} reason={}",
            store,
            self,
            id,
            other.lastError().orElse("unknown"));
      }
    }
  }

  private boolean isOver(long sinceNanos, Duration timeout) {
    return ticker.nanos() - sinceNanos >= timeout.toNanos();
  }

  private void checkMembers(List<Member> now) {
    Map<MemberId, Member> before = members;
    Map<MemberId, Member> present = new HashMap<>();
    now.forEach(member -> present.put(member.id(), member));
    members = present;
    if (before.isEmpty() || before.equals(present)) {
      return; // The first table is the baseline, not a change.
    }
    for (Member member : now) {
      Member old = before.remove(member.id());
      if (!member.equals(old)) {
        log.info(
            old == null ? ADDED : CHANGED,
            store,
            self,
            member.id(),
            member.address(),
            member.voter() ? "voter" : "learner");
      }
    }
    before
        .keySet()
        .forEach(id -> log.info("member removed store={} member={} other={}", store, self, id));
  }

  private void checkData(Observation now) {
    if (now.isFull() && !isFull) {
      log.warn(
          "quota exceeded, rejecting puts: delete keys and compact, or restart all members with a larger quotaBytes store={} member={}",
          store,
          self);
    } else if (isFull && !now.isFull()) {
      log.info("quota alarm cleared, accepting puts again store={} member={}", store, self);
    }
    isFull = now.isFull();
    if (now.compactRevision() > compacted) {
      compacted = now.compactRevision();
      log.info("history compacted store={} member={} revision={}", store, self, compacted);
    }
    if (now.snapshots().installed() > snapshotsReceived) {
      log.info(
          "snapshot received store={} member={} index={}",
          store,
          self,
          now.snapshots().lastIndex());
    } else if (now.snapshots().made() > snapshotsTaken) {
      log.info(
          "snapshot taken store={} member={} index={}", store, self, now.snapshots().lastIndex());
    }
    snapshotsReceived = now.snapshots().installed();
    snapshotsTaken = now.snapshots().made();
  }
}
