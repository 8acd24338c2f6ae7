package io.replistore.core.internal.recipes.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.ElectionOptions;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.DaemonPool;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.InterruptibleCall;
import io.replistore.core.internal.recipes.runtime.ManagedWork;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs a handler for each leadership of a {@link Candidate}, which has the rules for hand-overs and
 * failures.
 */
final class StoreLeaderWorker implements Candidate.Worker, OpenWork.Work {
  private static final Log log = Slf4jLog.of(StoreLeaderWorker.class);

  /** How long an interrupted handler has to return, before health shows it. */
  private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(10);

  private final String name;
  private final LeaderHandler handler;
  private final Ticker ticker;
  private final Cluster cluster;
  private final DaemonPool thread;
  private final BlockedRecipes.Status hung;
  private final FailedAssertions assertions;
  private final Candidate candidate;

  @GuardedBy("this")
  private @Nullable Term latest;

  @GuardedBy("this")
  private boolean isClosed;

  private StoreLeaderWorker(
      QueueElection election, LeaderHandler handler, ElectionOptions options) {
    SessionSource sessions = election.sessions();
    this.name = election.name();
    this.handler = handler;
    this.ticker = sessions.context().ticker();
    this.thread = new DaemonPool("replistore-leader-" + MessageText.line(name), 1, 1, () -> {});
    this.hung = sessions.context().blocked().add("a worker of election", name);
    this.assertions = sessions.registry().assertions();
    this.cluster = sessions.store().cluster();
    Bytes self = Bytes.utf8(cluster.self().name());
    this.candidate = new Candidate(name, sessions, election.keys(), self, this, options);
  }

  static LeaderWorker start(
      QueueElection election, LeaderHandler handler, ElectionOptions options) {
    AtomicReference<@Nullable Candidate> current = new AtomicReference<>();
    Subscription work =
        ManagedWork.start(() -> {
          StoreLeaderWorker worker = new StoreLeaderWorker(election, handler, options);
          current.set(worker.candidate);
          worker.candidate.start();
          election
              .sessions()
              .registry()
              .work()
              .add(worker.name, worker, worker.candidate.settled());
          var _ = worker.candidate.settled().thenRun(worker::end);
          return worker::close;
        });
    return new Handle(current, work);
  }

  /** Outlasts its candidates, because a container creates one whenever it starts the work. */
  private record Handle(AtomicReference<@Nullable Candidate> current, Subscription work)
      implements LeaderWorker {
    @Override
    public boolean isLeader() {
      Candidate candidate = current.get();
      return candidate != null && candidate.leadership().isPresent();
    }

    @Override
    public void close() {
      work.close();
    }
  }

  @Override
  public synchronized void onElected(Leadership leadership) {
    if (!isClosed) {
      Term term = new Term((QueueLeadership) leadership);
      latest = term;
      Tasks.executeOrRetry(thread, ticker, term, () -> term.over.complete(null));
    }
  }

  @Override
  public void onRevoked(LossReason reason) {
    interrupt();
  }

  @Override
  public synchronized void interrupt() {
    if (latest != null) {
      latest.call.evict("its term has ended");
    }
  }

  @Override
  public synchronized CompletableFuture<Void> returned() {
    return latest == null ? CompletableFuture.completedFuture(null) : latest.over;
  }

  @Override
  public Collection<Thread> threads() {
    return thread.threads();
  }

  private synchronized void end() {
    isClosed = true;
    interrupt();
    hung.close();
    thread.shutdown();
  }

  @Override
  public void stop() {
    candidate.stop();
    end();
  }

  private void close() {
    stop();
    candidate.awaitHandOver(returned(), this);
  }

  /** One call of the handler. */
  private final class Term implements Runnable {
    final CompletableFuture<Void> over = new CompletableFuture<>();
    final InterruptibleCall call =
        new InterruptibleCall(ticker::schedule, INTERRUPT_TIMEOUT, reason -> reportIfHung());
    private final QueueLeadership leadership;

    Term(QueueLeadership leadership) {
      this.leadership = leadership;
    }

    /** Synchronized, so that the last report has the latest state of the call. */
    private synchronized void reportIfHung() {
      if (call.isRunning()) {
        hung.onBlocked("its handler ignores its interrupt, so it does not campaign");
      } else {
        hung.onWorking();
      }
    }

    @Override
    public void run() {
      Throwable failure = null;
      try {
        if (call.begin()) {
          handler.lead(leadership);
        }
      } catch (Throwable e) { // an Error of the application stops nothing
        assertions.add(e);
        failure = e;
      }
      try {
        onReturned(failure);
      } finally {
        over.complete(null);
      }
    }

    private void onReturned(@Nullable Throwable thrown) {
      boolean wasInterrupted = call.end().interruption() != null;
      Thread.interrupted();
      reportIfHung();
      // A store that crashes rejects requests before it ends its sessions.
      boolean hasCrashed = thrown instanceof StoreClosedException && !cluster.isReady();
      boolean hasEnded = wasInterrupted || hasCrashed || !leadership.isHeld();
      boolean followsFromEnd =
          hasEnded && (thrown instanceof InterruptedException || thrown instanceof StoreException);
      Throwable failure = followsFromEnd ? null : thrown;
      if (hasEnded && !leadership.hasResigned()) {
        candidate.resign(leadership); // A loss says nothing about this instance's work.
      } else {
        candidate.giveUp(leadership, failure);
      }
      if (failure != null) {
        log.warn(
            "a leader's handler has failed; passing the leadership on election={}",
            MessageText.quoted(name),
            failure);
      }
      leadership.close();
    }
  }
}
