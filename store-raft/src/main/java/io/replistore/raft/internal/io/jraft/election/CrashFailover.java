package io.replistore.raft.internal.io.jraft.election;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.timer.RaftTimers;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Ends a follower's election timeout early if the leader's process is gone: it has closed its
 * connections to this member, and its address refuses new ones.
 *
 * <p>A firewall can cause the same symptoms, so only the timing of the election changes. A
 * candidate still needs the pre-votes of a majority, and a follower grants one only if it has lost
 * the leader too. A leader lease does rely on that timing, so the leader must have sent a {@link
 * NoLeaseTag}.
 *
 * <p>The voters campaign in turns, in the order of their names, which avoids split votes. The turns
 * repeat, because a pre-vote fails if the candidate's log is shorter, or if the other voters have
 * not noticed the crash yet. The node's own election timer keeps running.
 */
public final class CrashFailover {
  /** A tick is this part of the election timeout: 10 ms by default. */
  private static final int TICKS = 40;

  /** For TCP, TLS and the handshake. The ticks begin after this many round trips. */
  private static final int ROUND_TRIPS_TO_RECONNECT = 3;

  /** Until this tick, a live leader whose connections were reset can reconnect. */
  private static final int EXPIRY_TICK = 3;

  /** By this tick, the leader has normally expired on the other voters too. */
  private static final int FIRST_TURN_TICK = EXPIRY_TICK + 1;

  /** Enough for a round of pre-votes. */
  private static final int TICKS_PER_TURN = 3;

  private final VotingNode node;
  private final Members members;
  private final RaftTimers timers;

  /** The term of the last leader that has sent a {@link NoLeaseTag}. */
  private volatile long termWithoutLease = -1;

  /** Confined to the timer thread. */
  private boolean isTicking;

  private record Suspect(MemberId leader, long term, BooleanSupplier isGone) {}

  public CrashFailover(VotingNode node, Members members, RaftTimers timers) {
    this.node = node;
    this.members = members;
    this.timers = timers;
  }

  /** Called with each append that this member receives. Never blocks. */
  public void onAppend(AppendEntriesRequest request) {
    if (NoLeaseTag.isOn(request)) {
      termWithoutLease = request.getTerm();
    }
  }

  /**
   * Called when the process of any member seems to be gone. Never blocks.
   *
   * @param roundTrip to that member
   * @param isGone whether that is still so
   */
  public void onGone(MemberId member, Duration roundTrip, BooleanSupplier isGone) {
    Suspect suspect = new Suspect(member, node.currentTerm(), isGone);
    if (suspect.term == termWithoutLease && members.isVoter()) {
      var _ =
          timers.schedule(
              () -> begin(suspect),
              ROUND_TRIPS_TO_RECONNECT * roundTrip.toNanos(),
              TimeUnit.NANOSECONDS);
    }
  }

  private void begin(Suspect suspect) {
    PeerId leader = node.getLeaderId();
    if (!isTicking && leader != null && PeerIds.memberAt(leader).equals(suspect.leader)) {
      tick(suspect, 0);
    }
  }

  private void tick(Suspect suspect, int tick) {
    // Under the lock, so that a successor cannot expire in place of the suspect.
    node.writeLock().lock();
    try {
      boolean isGone = suspect.isGone.getAsBoolean();
      isTicking = tick < TICKS && node.currentTerm() == suspect.term && isGone;
      if (!isTicking) {
        if (!isGone && tick > EXPIRY_TICK) {
          node.renewLeader(); // The next heartbeat may be a third of a timeout away.
        }
        return;
      }
      if (tick >= EXPIRY_TICK) {
        node.expireLeader(); // at each tick, because its last messages may have been queued
      }
    } finally {
      node.writeLock().unlock();
    }
    if (isOwnTurn(suspect, tick - FIRST_TURN_TICK)) {
      node.electionTimeoutTask().run();
    }
    afterOneTick(() -> tick(suspect, tick + 1));
  }

  private boolean isOwnTurn(Suspect suspect, int ticksSinceFirstTurn) {
    List<String> survivors =
        members.voters().stream()
            .filter(id -> !id.equals(suspect.leader))
            .map(MemberId::name)
            .sorted()
            .toList();
    int rank = survivors.indexOf(members.self().name());
    return rank >= 0
        && ticksSinceFirstTurn >= 0
        && ticksSinceFirstTurn % (survivors.size() * TICKS_PER_TURN) == rank * TICKS_PER_TURN;
  }

  private void afterOneTick(Runnable task) {
    long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(node.getOptions().getElectionTimeoutMs());
    var _ = timers.schedule(task, timeoutNanos / TICKS, TimeUnit.NANOSECONDS);
  }
}
