package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Warns if the connections that this member's requests need keep stalling, as with packet loss: a
 * follower's to its leader, or so many of a leader's that every quorum includes one. Such a leader
 * gets enough heartbeats through to keep its role, so it is also unfit to lead.
 */
public final class SlowNetworkCheck {
  private static final Log log = Slf4jLog.of(SlowNetworkCheck.class);

  // Late polls per minute and member.
  private static final int SUSPECTED = 2;
  private static final int ALARMING = 6;
  private static final int UNFIT_TO_LEAD = 9;

  private final MemberContext context;
  private final Members members;
  private final KnownPeers peers;
  private final LogThrottle warnings;

  // The last term that this member has led, and when it noticed that. Confined to the control loop.
  private long ledTerm;
  private long ledSinceNanos;

  public SlowNetworkCheck(MemberContext context, KnownPeers peers) {
    this.context = context;
    this.members = context.members();
    this.peers = peers;
    warnings = new LogThrottle(context.ticker()::nanos, Duration.ofMinutes(10));
  }

  public void onRound() {
    LeaderTracker.View view = context.leadership().view();
    if (view.isLeading() && view.term() != ledTerm) {
      ledTerm = view.term();
      ledSinceNanos = context.ticker().nanos();
    }
    Optional<String> finding = finding();
    if (finding.isPresent() && warnings.isDue()) {
      log.warn(
          "network is slow: {} store={} member={}",
          finding.get(),
          members.cluster(),
          members.self());
    }
  }

  /**
   * With one slow connection, either end may be at fault. The counts outlast their cause by a
   * minute, so a connection must also have been slow in this term, and still be slow.
   */
  public boolean isUnfitToLead() {
    LeaderTracker.View view = context.leadership().view();
    if (!view.isLeading() || view.term() != ledTerm) {
      return false;
    }
    List<MemberId> slow = needed(unfitToLead());
    return slow.stream().filter(id -> peers.get(id).wasSlowSince(ledSinceNanos)).count() > 1;
  }

  /** Polls are an election timeout apart, so a long one leaves too few for the higher count. */
  private int unfitToLead() {
    return context.config().electionTimeout().toMillis() < 1_000 ? UNFIT_TO_LEAD : ALARMING;
  }

  /** Whether the polls of an idle cluster would be too few to decide. */
  public boolean isSuspected() {
    return !needed(SUSPECTED).isEmpty();
  }

  /** The text of the alarm; empty if it is not raised. Any thread. */
  public Optional<String> alarm() {
    return finding().map(text -> "network is slow: " + text);
  }

  private Optional<String> finding() {
    List<MemberId> slow = needed(ALARMING);
    return slow.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "responses from "
                + slow
                + " were repeatedly lost or at least 150 ms late in the last minute, so requests may time out; check these members and this one for packet loss, GC pauses and CPU throttling");
  }

  /** The members with this many late polls; none if this member's requests can do without them. */
  private List<MemberId> needed(int latePolls) {
    LeaderTracker.View view = context.leadership().view();
    MemberId leader = view.leader();
    long now = context.ticker().nanos();
    if (leader != null && !view.isLeading()) {
      return peers.get(leader).latePolls(now) >= latePolls ? List.of(leader) : List.of();
    }
    List<MemberId> voters = members.voters();
    List<MemberId> slow =
        voters.stream().filter(id -> peers.get(id).latePolls(now) >= latePolls).toList();
    long prompt =
        voters.stream().filter(id -> !slow.contains(id) && peers.get(id).error().isEmpty()).count();
    // A follower keeps losing a lossy leader for a moment, which must not clear its alarm.
    return view.isLeading() && prompt > voters.size() / 2 ? List.of() : slow;
  }
}
