package io.replistore.spring;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;

/**
 * This instance's candidacy in one election, and the {@link OnLeader} runs that depend on it. The
 * monitor is never held while calling the application, or during a request to the store.
 */
final class JoinedElection implements CandidateListener {
  private static final Logger log = LoggerFactory.getLogger(JoinedElection.class);

  /** The body of an {@link OnLeader} method. */
  interface Job {
    void run() throws Throwable;
  }

  private final Election election;
  private final String self;
  private final ApplicationEventPublisher events;
  private final Duration waitMax;

  private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();

  /** Completes when this instance is leaving and its last run has returned. */
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  private final CompletableFuture<Void> left =
      drained.thenCompose(none -> candidacy).thenCompose(Candidacy::withdraw);

  private volatile @Nullable Leadership won;
  private volatile @Nullable Thread publisher;

  // Guarded by this.
  private final Set<LeaderRun> runs = new HashSet<>();
  private boolean leaving;
  private boolean rejectedForGood;
  private boolean otherLeads;

  /** Shared by all runs until the election is decided, so an outage blocks a scheduler once. */
  private @Nullable Long waitDeadline;

  /**
   * @param self the value of the candidate
   * @param waitMax how long runs wait while the election is undecided
   */
  JoinedElection(
      Election election, String self, ApplicationEventPublisher events, Duration waitMax) {
    this.election = election;
    this.self = self;
    this.events = events;
    this.waitMax = waitMax;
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
    return LeaderRun.current(this)
        .map(LeaderRun::leadership)
        .or(() -> Optional.ofNullable(won))
        .filter(Leadership::isHeld);
  }

  /** Runs {@code job} on this thread if this instance leads. */
  void runIfLeader(Job job) throws Throwable {
    if (LeaderRun.current(this).isPresent()) {
      // A nested call is part of a run that has already begun, so shutdown does not skip it.
      if (leadership().isPresent()) {
        job.run();
      }
      return;
    }
    LeaderRun run = begin();
    if (run != null) {
      try {
        job.run();
      } finally {
        end(run);
      }
    }
  }

  /** Waits while the election is undecided. Returns null if the run is to be skipped. */
  private synchronized @Nullable LeaderRun begin() {
    while (!leaving) {
      Leadership held = leadership().orElse(null);
      if (held != null) {
        LeaderRun run = LeaderRun.begin(this, held);
        runs.add(run);
        return run;
      }
      if (otherLeads || rejectedForGood || !awaitChange()) {
        break;
      }
    }
    return null;
  }

  /** Returns false if the wait is over without a decision. */
  private synchronized boolean awaitChange() {
    if (waitDeadline == null) {
      waitDeadline = System.nanoTime() + waitMax.toNanos();
    }
    long remaining = waitDeadline - System.nanoTime();
    if (remaining <= 0) {
      return false;
    }
    try {
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    if (waitDeadline != null && waitDeadline - System.nanoTime() <= 0) {
      log.warn(
          "skipping @OnLeader runs until a leader is elected election={} waited={}",
          election.name(),
          waitMax);
    }
    return true;
  }

  private void end(LeaderRun run) {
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
      notifyAll();
    }
    withdrawIfDrained();
    boolean isInside = publisher == Thread.currentThread() || LeaderRun.current(this).isPresent();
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
  synchronized void interruptRuns() {
    LeaderRun own = LeaderRun.current(this).orElse(null);
    runs.stream().filter(run -> run != own).forEach(run -> interrupt(run, "shutdown"));
  }

  private synchronized void interruptDeposedRuns(LossReason reason) {
    runs.stream()
        .filter(run -> !run.leadership().isHeld())
        .forEach(run -> interrupt(run, "leadership lost: " + reason));
  }

  private void interrupt(LeaderRun run, String reason) {
    if (run.interrupt()) {
      log.warn("interrupted an @OnLeader run election={} reason=\"{}\"", election.name(), reason);
    }
  }

  /**
   * A leader with this member's name is not a decision: either {@link #onElected} follows, or the
   * key belongs to a lost session or a killed process and is about to expire.
   */
  private synchronized void onLeader(Optional<Leader> leader) {
    otherLeads = leader.filter(other -> !other.value().utf8().equals(self)).isPresent();
    if (otherLeads) {
      onDecided();
    }
  }

  private synchronized void onDecided() {
    waitDeadline = null;
    notifyAll();
  }

  @Override
  public void onElected(Leadership leadership) {
    won = leadership;
    onDecided();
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
      rejectedForGood = !(cause instanceof UnavailableException);
      notifyAll();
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
