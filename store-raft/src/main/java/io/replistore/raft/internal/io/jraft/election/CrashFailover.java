package io.replistore.raft.internal.io.jraft.election;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.timer.RaftTimers;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Ends a follower's election timeout early if the leader's process is gone: it has had no
 * connection with this member for a grace period, and after that its address refuses a new one. An
 * earlier refusal does not count, because a proxy that reloads also refuses for a moment.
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

  /** The grace period has this many round trips, for TCP, TLS and the handshake. */
  private static final int GRACE_ROUND_TRIPS = 3;

  /** It also has this many ticks, for a live leader to notice that its connections were reset. */
  private static final int GRACE_TICKS = 3;

  /** By this tick, the leader has normally expired on the other voters too. */
  private static final int FIRST_TURN_TICK = 1;

  /** Enough for a round of pre-votes. */
  private static final int TICKS_PER_TURN = 3;

  private final VotingNode node;
  private final Members members;
  private final RaftTimers timers;

  /** The term of the last leader that has sent a {@link NoLeaseTag}. */
  private volatile long termWithoutLease = -1;

  /** Confined to the timer thread. */
  private boolean isTicking;

  private record Suspect(MemberId leader, long term, BooleanSupplier isAbsent) {}

  public CrashFailover(VotingNode node, Members members, RaftTimers timers) {
    this.node = node;
    this.members = members;
    this.timers = timers;
  }

  /** Called with each append that this member receives. Never blocks. */
  public void onAppend(AppendEntriesRequest request) {
    if (RaftExtensions.NO_LEASE.isOn(request)) {
      termWithoutLease = request.getTerm();
    }
  }

  /**
   * Called when this member has no open connection with {@code member}. Never blocks.
   *
   * @param roundTrip to that member
   * @param isAbsent whether none has opened since
   * @param ifRefused connects once more, and runs its argument if that attempt is refused
   */
  public void onAbsent(
      MemberId member, Duration roundTrip, BooleanSupplier isAbsent, Consumer<Runnable> ifRefused) {
    Suspect suspect = new Suspect(member, node.currentTerm(), isAbsent);
    if (suspect.term == termWithoutLease && members.isVoter()) {
      long graceNanos = GRACE_ROUND_TRIPS * roundTrip.toNanos() + GRACE_TICKS * tickNanos();
      after(graceNanos, () -> probe(suspect, ifRefused));
    }
  }

  private void probe(Suspect suspect, Consumer<Runnable> ifRefused) {
    PeerId leader = node.getLeaderId();
    boolean isLeader = leader != null && PeerIds.memberAt(leader).equals(suspect.leader);
    if (!isTicking && isLeader && suspect.isAbsent.getAsBoolean()) {
      ifRefused.accept(() -> after(0, () -> begin(suspect)));
    }
  }

  private void begin(Suspect suspect) {
    if (!isTicking) {
      tick(suspect, 0);
    }
  }

  private void tick(Suspect suspect, int tick) {
    // Under the lock, so that a successor cannot expire in place of the suspect.
    node.writeLock().lock();
    try {
      boolean isAbsent = suspect.isAbsent.getAsBoolean();
      isTicking = tick < TICKS && node.currentTerm() == suspect.term && isAbsent;
      if (!isTicking) {
        if (!isAbsent && tick > 0) {
          node.renewLeader(); // The next heartbeat may be a third of a timeout away.
        }
        return;
      }
      node.expireLeader(); // at each tick, because its last messages may have been queued
    } finally {
      node.writeLock().unlock();
    }
    if (isOwnTurn(suspect, tick - FIRST_TURN_TICK)) {
      node.electionTimeoutTask().run();
    }
    after(tickNanos(), () -> tick(suspect, tick + 1));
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

  private long tickNanos() {
    return TimeUnit.MILLISECONDS.toNanos(node.getOptions().getElectionTimeoutMs()) / TICKS;
  }

  private void after(long nanos, Runnable task) {
    var _ = timers.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }
}
