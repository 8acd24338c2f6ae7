package io.replistore.raft.internal.control.view;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.control.membership.autopilot.ScaleDown;
import io.replistore.raft.internal.control.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.control.membership.plan.MembershipController;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The application's interface to the autopilot. Calls block. */
public record AutopilotView(
    MemberContext context, MembershipController leader, SettingsReporter reporter) {
  private static final Log log = Slf4jLog.of(AutopilotView.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  /** How long closing waits for a vote handover; well within a pod's default grace period. */
  private static final Duration HANDOVER_MAX = Duration.ofSeconds(5);

  public AutopilotStatus autopilotStatus() {
    Deadline deadline = context.timing().deadline(context.config().requestTimeout());
    Optional<AutopilotStatus> reported = retryUntilResponse(this::query, deadline, () -> false);
    return reported.orElseThrow(() ->
        context
            .leadership()
            .noLeaderOr(new UnavailableException("the leader did not respond in time")));
  }

  /** One non-blocking attempt to get the status. */
  public CompletableFuture<AutopilotStatus> query() {
    return local()
        .map(CompletableFuture::completedFuture)
        .orElseGet(() ->
            context.callLeader(
                PeerCall.AUTOPILOT_STATUS,
                PeerCall.Empty.VALUE,
                context.config().electionTimeout()));
  }

  /** The status, if this member is the leader. */
  Optional<AutopilotStatus> local() {
    return leader.autopilotStatus();
  }

  /**
   * Announces to the leader that this member is leaving, until it has been removed; returns whether
   * it was.
   *
   * @param isOver whether waiting longer is pointless
   * @throws IndeterminateException if the thread is interrupted; the member stays unless it was
   *     already removed
   */
  public boolean leave(Duration timeout, BooleanSupplier isOver) {
    reporter.setLeaving(true);
    Deadline deadline = context.timing().deadline(timeout);
    try {
      return retryUntilResponse(this::confirmRemoval, deadline, isOver).isPresent();
    } catch (UnavailableException e) {
      stay();
      throw new IndeterminateException("interrupted while leaving", e);
    }
  }

  /** Completes if the leader responds that this member has been removed; fails otherwise. */
  private CompletableFuture<Boolean> confirmRemoval() {
    return send()
        .thenCompose(isMember ->
            isMember
                ? CompletableFuture.failedFuture(new NotLeaderSignal())
                : CompletableFuture.completedFuture(true));
  }

  /**
   * Before this member closes: if that could be part of a scale-down that costs the quorum, waits
   * for a limited time until a learner has its vote. It stays a member.
   */
  public void transferVote() {
    Members members = context.members();
    OptionalInt wanted = context.config().voters();
    if (wanted.isEmpty()
        || !members.isVoter()
        || members.table().pausedBy().isPresent()
        || !ScaleDown.needsHandover(members.self(), members.replicated(), wanted.getAsInt())) {
      return;
    }
    reporter.yieldVote();
    Deadline deadline = context.timing().deadline(HANDOVER_MAX);
    // Applications often close on a thread that has been interrupted.
    boolean wasInterrupted = Thread.interrupted();
    try {
      Optional<Boolean> _ =
          retryUntilResponse(this::confirmDemotion, deadline, () -> !members.isVoter());
    } catch (UnavailableException e) {
      wasInterrupted = true;
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (members.isVoter()) {
      log.warn(
          "closing without having handed over the vote; a scale-down may lose the quorum until this member restarts store={} member={} limit={}",
          members.cluster(),
          members.self(),
          HANDOVER_MAX);
    }
  }

  /** Completes if this member has no vote; otherwise repeats the request, and fails. */
  private CompletableFuture<Boolean> confirmDemotion() {
    return context.members().isVoter()
        ? send().thenCompose(isMember -> CompletableFuture.failedFuture(new NotLeaderSignal()))
        : CompletableFuture.completedFuture(true);
  }

  private CompletableFuture<Boolean> send() {
    return context.leadership().view().isLeading()
        ? leader.onSettings(reporter.own())
        : reporter.send();
  }

  /** Cancels leaving; the leader must be notified before it acts. */
  public void stay() {
    reporter.setLeaving(false);
    var _ = send();
  }

  private <T> Optional<T> retryUntilResponse(
      Supplier<CompletableFuture<T>> attempt, Deadline deadline, BooleanSupplier isOver) {
    while (true) {
      try {
        long left = deadline.left().toMillis();
        return Optional.of(attempt.get().get(left + 1, TimeUnit.MILLISECONDS));
      } catch (ExecutionException | TimeoutException e) {
        if (deadline.isOver() || isOver.getAsBoolean()) {
          return Optional.empty();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException("interrupted while waiting", e);
      }
      MemberClock.sleep(CHECK_INTERVAL);
    }
  }
}
