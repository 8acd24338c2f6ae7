package io.replistore.core.internal.recipes.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.ElectionOptions;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.DaemonPool;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.internal.recipes.runtime.InterruptibleCall;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A worker of an election. Each {@link Term} is a candidacy of its own, which ends when its handler
 * has returned. So the leadership is handed over only after the work has stopped, and a worker that
 * pauses is not in the queue.
 */
final class StoreLeaderWorker implements LeaderWorker {
  static final ElectionOptions DEFAULT = new ElectionOptions(Duration.ofSeconds(30));

  private static final Log log = Slf4jLog.of(StoreLeaderWorker.class);

  /** How long an interrupted handler has to return, before health shows it. */
  private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(10);

  private final QueueElection election;
  private final LeaderHandler handler;
  private final Duration handOverTimeout;
  private final String self;
  private final Ticker ticker;
  private final DaemonPool thread;
  private final BlockedRecipes.Status failing;
  private final BlockedRecipes.Status hung;

  @GuardedBy("this")
  private final FailureStreak streak = new FailureStreak();

  @GuardedBy("this")
  private final Backoff pauses = FailureStreak.trials();

  /** The pause before the next term, or the time after which the failures are forgotten. */
  @GuardedBy("this")
  private Ticker.Timer timer = () -> {};

  @GuardedBy("this")
  private @Nullable Term current;

  @GuardedBy("this")
  private boolean isClosed;

  private StoreLeaderWorker(
      QueueElection election, LeaderHandler handler, Duration handOverTimeout) {
    RecipeContext context = election.sessions().context();
    this.election = election;
    this.handler = handler;
    this.handOverTimeout = handOverTimeout;
    this.self = election.sessions().store().cluster().self().name();
    this.ticker = context.ticker();
    this.thread =
        new DaemonPool("replistore-leader-" + MessageText.line(election.name()), 1, 1, () -> {});
    this.failing = context.blocked().add("a worker of election", election.name());
    this.hung = context.blocked().add("a worker of election", election.name());
  }

  static LeaderWorker start(
      QueueElection election, LeaderHandler handler, Duration handOverTimeout) {
    StoreLeaderWorker worker = new StoreLeaderWorker(election, handler, handOverTimeout);
    worker.join();
    return worker;
  }

  private void join() {
    Term term = new Term();
    synchronized (this) {
      if (isClosed) {
        return;
      }
      current = term;
      timer.cancel();
      // If it is not elected by then, another candidate does the work.
      timer = ticker.schedule(FailureStreak.PAUSE_MAX, failing::onWorking);
    }
    try {
      term.candidacy.complete(election.join(self, term));
    } catch (StoreException e) {
      term.candidacy.completeExceptionally(e);
      stop(); // The store is closed, or the caller's own session has ended.
    } catch (RuntimeException | Error e) { // such as a lack of memory
      term.candidacy.completeExceptionally(e);
      afterTerm(/* wasInterrupted= */ false, e);
    }
  }

  private synchronized void onStarted() {
    if (!isClosed) {
      timer.cancel();
      timer = ticker.schedule(FailureStreak.PAUSE_MAX, this::forgetFailures);
    }
  }

  /** The handler has worked for a while, or has returned normally. */
  private synchronized void forgetFailures() {
    streak.reset();
    pauses.reset();
    failing.onWorking();
  }

  private void afterTerm(boolean wasInterrupted, @Nullable Throwable failure) {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      if (!wasInterrupted) {
        onReturned(failure);
        timer.cancel();
        timer = ticker.schedule(pauses.next(), this::join);
        return;
      }
    }
    join(); // A loss says nothing about this instance's work.
  }

  @GuardedBy("this")
  private void onReturned(@Nullable Throwable failure) {
    if (failure == null) {
      forgetFailures();
      return;
    }
    streak.onFailure(failure);
    if (streak.keepsFailing()) {
      failing.onBlocked("its handler keeps failing: " + streak.cause());
    }
  }

  /** Campaigns no more. Returns the last term, or null if it was already closed. */
  private synchronized @Nullable Term stop() {
    Term last = isClosed ? null : current;
    isClosed = true;
    timer.cancel();
    failing.close();
    hung.close();
    return last;
  }

  @Override
  public void close() {
    Term last = stop();
    if (last == null) {
      return;
    }
    boolean isRunning = last.interrupt();
    if (thread.isInside()) {
      return; // The term withdraws when the handler returns.
    }
    // In real time, because the store's clock may be manual or closed.
    handOver(last, isRunning, Deadline.inRealTime(handOverTimeout));
  }

  private void handOver(Term last, boolean isRunning, Deadline deadline) {
    try {
      if (isRunning && !last.over.await(deadline.leftNanos(), TimeUnit.NANOSECONDS)) {
        log.warn(
            "a leader's handler has not returned, and may overlap with the next leader election={}",
            MessageText.quoted(election.name()));
      }
    } catch (InterruptedException e) {
      // The interrupt ends the caller's wait, but not the handler's time to return.
      DaemonThreadFactory.named("replistore-hand-over-" + MessageText.line(election.name()))
          .newThread(() -> handOver(last, isRunning, deadline))
          .start();
      Thread.currentThread().interrupt();
      return;
    }
    last.withdraw();
    thread.shutdown();
  }

  /** One candidacy, with at most one call of the handler. */
  private final class Term implements CandidateListener {
    final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();
    final CountDownLatch over = new CountDownLatch(1);

    @GuardedBy("this")
    private boolean isElected;

    private final InterruptibleCall call =
        new InterruptibleCall(ticker::schedule, INTERRUPT_TIMEOUT, reason -> reportIfHung());

    @Override
    public void onElected(Leadership leadership) {
      synchronized (this) {
        if (isElected || call.isInterrupted()) {
          return; // It is about to withdraw.
        }
        isElected = true;
      }
      Tasks.executeOrRetry(thread, ticker, () -> run(leadership), over::countDown);
    }

    @Override
    public void onRevoked(LossReason reason) {
      interrupt();
      withdraw(); // Otherwise it would be elected again while its handler is still running.
    }

    /** Returns whether the handler was started. */
    synchronized boolean interrupt() {
      call.evict("its term has ended");
      return isElected;
    }

    /** Synchronized, so that the last report has the latest state of the call. */
    private synchronized void reportIfHung() {
      if (call.isRunning()) {
        hung.onBlocked("its handler ignores its interrupt, so it does not campaign");
      } else {
        hung.onWorking();
      }
    }

    /** Blocks for one write. */
    void withdraw() {
      var _ = candidacy.thenAccept(Candidacy::close);
    }

    private void run(Leadership leadership) {
      Throwable failure = null;
      try {
        if (call.begin()) {
          onStarted();
          handler.lead(leadership);
        }
      } catch (Throwable e) { // an Error of the application stops nothing
        failure = e;
      }
      // A handler that resigns has given up by itself, so the worker pauses as after a return.
      boolean hasResigned = leadership instanceof QueueLeadership won && won.hasResigned();
      boolean wasInterrupted = (end() || !leadership.isHeld()) && !hasResigned;
      if ((wasInterrupted || hasResigned) && followsFromInterrupt(failure)) {
        failure = null;
      }
      try {
        if (failure != null) {
          log.warn(
              "a leader's handler has failed; passing the leadership on election={}",
              MessageText.quoted(election.name()),
              failure);
        }
        withdraw();
      } finally {
        afterTerm(wasInterrupted, failure);
        over.countDown();
      }
    }

    private boolean followsFromInterrupt(@Nullable Throwable failure) {
      return failure instanceof InterruptedException || failure instanceof StoreException;
    }

    /** Returns whether the handler was interrupted. */
    private boolean end() {
      boolean wasInterrupted = call.end().interruption() != null;
      Thread.interrupted();
      reportIfHung();
      return wasInterrupted;
    }
  }
}
