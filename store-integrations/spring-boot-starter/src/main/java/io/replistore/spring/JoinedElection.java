package io.replistore.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.spring.internal.DecisionWait;
import io.replistore.spring.internal.FencedRun;
import io.replistore.spring.internal.Job;
import io.replistore.spring.internal.Schedule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;

/**
 * This instance's candidacy in one election, and the {@link OnLeader} runs that depend on it. The
 * monitor is never held while calling the application, during a request to the store, or while
 * waiting or logging: on JDK 21 that would pin the carrier of a virtual thread.
 */
final class JoinedElection implements CandidateListener {
  private static final Logger log = LoggerFactory.getLogger(JoinedElection.class);

  private final Election election;
  private final String self;
  private final ApplicationEventPublisher events;
  private final DecisionWait decision;

  private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

  /** Completes when this instance is leaving and its last run has returned. */
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  private final CompletableFuture<Void> left =
      drained.thenCompose(none -> candidacy).thenCompose(Candidacy::withdraw);

  private volatile @Nullable Leadership won;
  private volatile @Nullable Thread publisher;

  @GuardedBy("this")
  private final Set<FencedRun> runs = new HashSet<>();

  @GuardedBy("this")
  private boolean leaving;

  @GuardedBy("this")
  private boolean needsOperator;

  @GuardedBy("this")
  private boolean hasOtherLeader;

  /**
   * @param self the value of the candidate
   * @param waitMax how long runs wait while the election is undecided
   */
  JoinedElection(
      Election election, String self, ApplicationEventPublisher events, Duration waitMax) {
    this.election = election;
    this.self = self;
    this.events = events;
    this.decision =
        new DecisionWait(
            waitMax,
            () ->
                log.warn(
                    "skipping @OnLeader runs until a leader is elected election={} waited={}",
                    election.name(),
                    waitMax));
  }

  /** Joins the election. Does not block. */
  void join() {
    try {
      Subscription observation = election.observe(this::onLeader);
      CompletableFuture<?> unused = drained.thenRun(observation::close);
      candidacy.complete(election.join(self, this));
    } catch (RuntimeException e) {
      candidacy.completeExceptionally(e);
      drained.complete(null);
      throw e;
    }
  }

  /** A run only sees the leadership that it began with: a later one must not unfence it. */
  Optional<Leadership> leadership() {
    return FencedRun.current(this)
        .map(run -> (Leadership) run.held())
        .or(() -> Optional.ofNullable(won))
        .filter(Leadership::isHeld);
  }

  /** Runs {@code job} on this thread if this instance leads. */
  void runIfLeader(@Nullable Schedule schedule, Job job) throws Throwable {
    if (FencedRun.current(this).isPresent()) {
      // A nested call is part of a run that has already begun, so shutdown does not skip it.
      if (leadership().isPresent()) {
        job.run();
      }
      return;
    }
    decision.runWhenDecided(
        schedule,
        this::isUndecided,
        () -> {
          FencedRun run = tryBegin();
          if (run != null) {
            try {
              job.run();
            } finally {
              end(run);
            }
          }
        });
  }

  private synchronized @Nullable FencedRun tryBegin() {
    Leadership held = leaving ? null : leadership().orElse(null);
    if (held == null) {
      return null;
    }
    FencedRun run = FencedRun.begin(this, held);
    runs.add(run);
    return run;
  }

  private synchronized boolean isUndecided() {
    return !leaving && !hasOtherLeader && !needsOperator && leadership().isEmpty();
  }

  private void end(FencedRun run) {
    run.end();
    synchronized (this) {
      runs.remove(run);
    }
    withdrawIfDrained();
  }

  /**
   * Starts no new runs, and withdraws when the running ones have returned. The result completes
   * when the listeners have returned too; at once for a job or a listener of this election, which
   * would wait for itself.
   */
  CompletableFuture<Void> leave() {
    synchronized (this) {
      leaving = true;
      decision.wake();
    }
    withdrawIfDrained();
    boolean isInside = publisher == Thread.currentThread() || FencedRun.current(this).isPresent();
    return isInside ? CompletableFuture.completedFuture(null) : left;
  }

  private void withdrawIfDrained() {
    synchronized (this) {
      if (!leaving || !runs.isEmpty()) {
        return;
      }
    }
    drained.complete(null);
  }

  /** Interrupts all runs except the caller's own, because the shutdown cannot wait longer. */
  void interruptRuns() {
    FencedRun own = FencedRun.current(this).orElse(null);
    running().stream().filter(run -> run != own).forEach(run -> interrupt(run, "shutdown"));
  }

  private synchronized List<FencedRun> running() {
    return List.copyOf(runs);
  }

  private void interruptDeposedRuns(LossReason reason) {
    running().stream()
        .filter(run -> !run.held().isHeld())
        .forEach(run -> interrupt(run, "leadership lost: " + reason));
  }

  private void interrupt(FencedRun run, String reason) {
    if (run.interrupt()) {
      log.warn("interrupted an @OnLeader run election={} reason=\"{}\"", election.name(), reason);
    }
  }

  /**
   * A leader with this member's name is not a decision: either {@link #onElected} follows, or the
   * key belongs to a lost session or a killed process and is about to expire.
   */
  private synchronized void onLeader(Optional<Leader> leader) {
    hasOtherLeader = leader.filter(other -> !other.value().utf8().equals(self)).isPresent();
    if (hasOtherLeader) {
      decision.onDecided();
    }
  }

  @Override
  public void onElected(Leadership leadership) {
    won = leadership;
    synchronized (this) {
      needsOperator = false;
    }
    decision.onDecided();
    // Unlike onRevoked, this is not delayed by a slow listener of the event.
    leadership.onLost(this::interruptDeposedRuns);
    publish(new LeadershipGranted(election.name(), leadership));
  }

  @Override
  public void onRevoked(LossReason reason) {
    interruptDeposedRuns(reason); // onLost is not called if the application resigns
    publish(new LeadershipRevoked(election.name(), reason));
  }

  @Override
  public void onJoinRejected(StoreException cause) {
    synchronized (this) {
      needsOperator = !(cause instanceof UnavailableException);
      decision.wake();
    }
    publish(new ElectionJoinRejected(election.name(), cause));
  }

  private void publish(Object event) {
    publisher = Thread.currentThread();
    try {
      events.publishEvent(event);
    } finally {
      publisher = null;
    }
  }
}
