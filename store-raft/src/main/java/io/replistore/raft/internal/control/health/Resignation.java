package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.io.jraft.FollowerProgress;
import io.replistore.raft.internal.io.jraft.election.FitnessReports;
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
 * Makes an unfit leader resign by the {@link ResignationRule}.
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
    if (!ResignationRule.isUnfit(own) || running == null) {
      return;
    }
    long term = running.node().leadingTerm();
    if (term == 0
        || (term == attemptedTerm && context.ticker().nanos() - attemptedNanos < pauseNanos)) {
      return;
    }
    List<Successor> fitter = ResignationRule.successors(own, otherVoters(running, term), quorum());
    if (!fitter.isEmpty() && isResigning.compareAndSet(false, true)) {
      context.timing().retries().soon(() -> attempt(running, term, own, fitter));
    }
  }

  private List<ResignationRule.Voter> otherVoters(JRaftNode running, long term) {
    FollowerProgress followers = running.followers();
    FitnessReports reports = running.node().fitness();
    return context.members().voters().stream()
        .filter(id -> !id.equals(context.members().self()))
        .map(id ->
            new ResignationRule.Voter(
                followers.asSuccessor(id),
                followers.isResponding(id),
                followers.hasMatched(id),
                reports.hasReported(id, term),
                followers.needsSnapshot(id),
                reports.isStranded(id)))
        .toList();
  }

  private int quorum() {
    return context.members().voters().size() / 2 + 1;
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
      resign(running, term, fitter, isRetry);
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

  private void resign(JRaftNode running, long term, List<Successor> fitter, boolean isRetry) {
    Handover.Prepared prepared = handover.prepareAndWait(running, term);
    List<MemberId> ids = fitter.stream().map(Successor::id).toList();
    boolean elects =
        switch (ResignationRule.step(fitter, quorum(), isRetry)) {
          case TRANSFER -> {
            boolean _ = prepared.transferToAnyOf(ids);
            yield false;
          }
          case TRANSFER_OR_ELECT ->
              !prepared.transferToAnyOf(ids)
                  && running.isLeading()
                  && !context.leadership().view().isLeading();
          case ELECT -> true;
        };
    if (elects && running.node().leadingTerm() == term) {
      prepared.startElectionAt(ids.getFirst());
    }
  }
}
