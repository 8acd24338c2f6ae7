package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.fitness.Successor;
import io.replistore.raft.internal.io.jraft.node.Handover;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes an unfit leader resign if a quorum without its slowness exists; see {@link LeaderFitness}.
 * A leader that is only slow to apply or read entries can be part of that quorum, because a
 * follower does neither before it acknowledges an entry.
 *
 * <p>This class asks the Raft node who leads, because the rest of the member learns that from the
 * apply thread, which may be stuck.
 */
public final class Resignation {
  private static final Log log = Slf4jLog.of(Resignation.class);

  /** A transfer that fails has stopped writes for an election timeout. */
  private static final long PAUSE_NANOS_MAX = Duration.ofMinutes(1).toNanos();

  private final MemberContext context;
  private final MemberNode node;
  private final Handover handover;
  private final AtomicBoolean isResigning = new AtomicBoolean();

  // The last attempt. Only changed by the holder of isResigning.
  private volatile long attemptedTerm;
  private volatile long attemptedNanos;
  private volatile long pauseNanos;

  public Resignation(MemberContext context, MemberNode node, Handover handover) {
    this.context = context;
    this.node = node;
    this.handover = handover;
  }

  /** Called with each response to a heartbeat. Any thread; does not block. */
  public void check() {
    LeaderFitness.Finding own = node.fitness().now();
    JRaftNode running = node.get();
    // The debt of one long entry lasts for seconds, and a successor cannot shorten a past wait.
    if (own.nanos() < LeaderFitness.UNFIT_NANOS || !own.isOngoing() || running == null) {
      return;
    }
    long term = running.node().leadingTerm();
    if (term == 0
        || (term == attemptedTerm && context.ticker().nanos() - attemptedNanos < pauseNanos)) {
      return;
    }
    List<Successor> fitter =
        running.followers().successors(context.members().voters()).stream()
            .filter(voter -> running.node().fitness().hasReported(voter.id(), term))
            .filter(voter ->
                voter.isFitterThan(own.nanos()) && running.followers().hasMatched(voter.id()))
            .toList();
    if (!fitter.isEmpty() && gains(running, own) && isResigning.compareAndSet(false, true)) {
      context.timing().retries().soon(() -> attempt(running, term, own, fitter));
    }
  }

  /**
   * Whether another leader would have a prompt quorum, and this one cannot serve as well with it.
   */
  private boolean gains(JRaftNode running, LeaderFitness.Finding own) {
    List<MemberId> voters = context.members().voters();
    int followers = 0;
    int stranded = 0;
    for (MemberId id : voters) {
      if (!id.equals(context.members().self())
          && running.followers().asSuccessor(id).isFitterThan(own.nanos())) {
        // A hung read of this leader's log or snapshot keeps a healthy voter from acknowledging.
        boolean responds = running.followers().isResponding(id);
        if (responds && !running.followers().needsSnapshot(id)) {
          followers++;
        } else if (responds || running.node().fitness().isStranded(id)) {
          stranded++;
        }
      }
    }
    int quorum = voters.size() / 2 + 1;
    return followers >= quorum
        ? !own.isHiddenByFollowers()
        : followers + stranded + (own.slowsAnyQuorum() ? 0 : 1) >= quorum;
  }

  private void attempt(
      JRaftNode running, long term, LeaderFitness.Finding own, List<Successor> fitter) {
    boolean isRetry = term == attemptedTerm;
    try {
      if (!isRetry) {
        log.warn(
            "leader is slow; transferring leadership store={} member={} cause={} delayMillis={}",
            context.members().cluster(),
            context.members().self(),
            own.cause(),
            TimeUnit.NANOSECONDS.toMillis(own.nanos()));
      }
      resign(handover.prepareAndWait(running, term), running, term, fitter, isRetry);
    } finally {
      pauseNanos =
          Math.min(
              2 * (isRetry ? pauseNanos : context.config().electionTimeout().toNanos()),
              PAUSE_NANOS_MAX);
      attemptedNanos = context.ticker().nanos();
      attemptedTerm = term;
      isResigning.set(false);
    }
  }

  /**
   * A transfer first completes the successor's log. The node refuses one until it has applied the
   * first entry of its term, and a transfer times out if this member cannot read the missing
   * entries. An election needs neither, but only helps if another member can win it.
   */
  private void resign(
      Handover.Prepared prepared,
      JRaftNode running,
      long term,
      List<Successor> fitter,
      boolean isRetry) {
    Successor best = fitter.getFirst();
    boolean canAnotherWin =
        best.entriesMissing() == 0 || fitter.size() > context.members().voters().size() / 2;
    boolean isTransferring =
        !(isRetry && canAnotherWin)
            && prepared.transferToAnyOf(fitter.stream().map(Successor::id).toList());
    // Another transfer or a membership change gets the time until the retry to end.
    boolean mayElect = isRetry || (running.isLeading() && !context.leadership().view().isLeading());
    if (!isTransferring && canAnotherWin && mayElect && running.node().leadingTerm() == term) {
      prepared.startElectionAt(best.id());
    }
  }
}
