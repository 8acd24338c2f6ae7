package io.replistore.core.recipes.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.recipes.lock.Acquisition;
import io.replistore.core.recipes.lock.Predecessors;
import io.replistore.core.recipes.lock.QueuedKey;
import io.replistore.core.recipes.lock.QueuedKey.Mode;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.recipes.session.SessionSource;
import io.replistore.core.threads.CoalescingTask;
import io.replistore.core.threads.ListenerCall;
import io.replistore.core.threads.NeverBlocks;
import io.replistore.core.time.Backoff;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A candidate in an election. It takes a place in the queue, and a new one whenever it loses the
 * last. It rejoins only after its listener was notified of the lost leadership, so at most two
 * listener calls can be pending.
 *
 * <p>No lock is held while anything else is called.
 */
final class Candidate implements Candidacy {
  private static final Logger log = LoggerFactory.getLogger(Candidate.class);

  private final String name;
  private final SessionSource sessions;
  private final RecipeKeys keys;
  private final Bytes value;
  private final CandidateListener listener;
  private final CoalescingTask turn;

  /**
   * Run in order by {@link #turn}, which must be signalled without the lock. They must not throw.
   */
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  private final Backoff attempts = new Backoff();

  private final Object lock = new Object();

  @GuardedBy("lock")
  private @Nullable Acquisition acquisition;

  /** Written with the lock held. */
  private volatile boolean closed;

  /** Written with the lock held. */
  private volatile @Nullable QueueLeadership currentLeadership;

  /** Whether the listener was last notified of an election. Confined to the serial tasks. */
  private boolean isNotifiedElected;

  /** The type of the last rejection that was reported, so that retries do not repeat it. */
  private volatile @Nullable Class<?> rejection;

  /** The thread that calls the listener, if one does. */
  private volatile @Nullable Thread caller;

  Candidate(
      String name,
      SessionSource sessions,
      RecipeKeys keys,
      Bytes value,
      CandidateListener listener) {
    this.name = name;
    this.sessions = sessions;
    this.keys = keys;
    this.value = value;
    this.listener = listener;
    this.turn = new CoalescingTask(sessions.context().listeners(), this::runTasks);
  }

  /** Joins the election, unless closed. Does not block. */
  void stand() {
    if (closed) {
      return;
    }
    CompletableFuture<?> unused =
        sessions
            .next()
            .whenComplete(
                (session, failure) -> {
                  if (failure == null) {
                    enter(session);
                  } else {
                    onFailed(RequestFailures.asStoreException(failure));
                  }
                });
  }

  private void enter(BoundSession session) {
    Bytes key = keys.ticket(session.sessionLease());
    Predecessors predecessors = new Predecessors.All(keys.all());
    Acquisition taken =
        new Acquisition(new QueuedKey(session, key, value, predecessors), Mode.WAIT);
    if (!adopt(taken)) {
      taken.releaseTicket();
      return;
    }
    CompletableFuture<?> unused =
        taken
            .outcome()
            .whenComplete(
                (held, failure) -> {
                  if (failure == null) {
                    onHeld(taken);
                  } else {
                    onFailed(RequestFailures.asStoreException(failure));
                  }
                });
    taken.enter();
  }

  private boolean adopt(Acquisition taken) {
    synchronized (lock) {
      acquisition = closed ? acquisition : taken;
      return !closed;
    }
  }

  private void onFailed(StoreException failure) {
    boolean isOver =
        !(failure instanceof UnavailableException)
            || (failure instanceof HoldLostException && isSessionGone());
    if (closed) {
      return;
    }
    report(failure);
    if (!isOver) {
      sessions.context().ticker().schedule(attempts.next(), this::stand);
    }
  }

  private void report(StoreException failure) {
    if (failure instanceof HoldLostException || failure instanceof StoreClosedException) {
      rejection = null;
      log.debug("a candidate has lost its session election={}", name, failure);
    } else if (!RequestFailures.isUnreached(failure) && !failure.getClass().equals(rejection)) {
      rejection = failure.getClass();
      log.warn(
          "a candidate cannot join election={} retrying={}",
          name,
          failure instanceof UnavailableException,
          failure);
      tasks.add(() -> notifyRejected(failure));
      turn.signal();
    }
  }

  private void notifyRejected(StoreException failure) {
    if (!closed) {
      call(() -> listener.onJoinRejected(failure));
    }
  }

  private boolean isSessionGone() {
    return !sessions.isReplaced() && sessions.next().isCompletedExceptionally();
  }

  private void onHeld(Acquisition held) {
    attempts.reset();
    rejection = null;
    QueueLeadership won = new QueueLeadership(name, held, this);
    boolean isLate;
    synchronized (lock) {
      isLate = closed;
      if (!isLate) {
        currentLeadership = won;
        tasks.add(() -> notifyElected(won));
      }
    }
    if (isLate) {
      won.abandon();
      return;
    }
    turn.signal();
    won.onLost((LossListener & NeverBlocks) reason -> onLeadershipLost(won, reason));
  }

  /** A win just before close is not reported, because the work would start only to be stopped. */
  private void notifyElected(QueueLeadership won) {
    if (!closed) {
      isNotifiedElected = true;
      call(() -> listener.onElected(won));
    }
  }

  private void call(Runnable call) {
    caller = Thread.currentThread();
    ListenerCall.run("a candidate listener", call);
    caller = null;
  }

  /** Notifies the listener once that {@code lost} has ended, then rejoins the election. */
  private void onLeadershipLost(QueueLeadership lost, LossReason reason) {
    synchronized (lock) {
      if (currentLeadership != lost) {
        return;
      }
      currentLeadership = null;
      tasks.add(() -> notifyRevoked(reason));
    }
    turn.signal();
  }

  private void notifyRevoked(LossReason reason) {
    if (isNotifiedElected) {
      isNotifiedElected = false;
      call(() -> listener.onRevoked(reason));
    }
    stand();
  }

  void resign(QueueLeadership held) {
    held.close();
    onLeadershipLost(held, LossReason.CLOSED);
  }

  @Override
  public Optional<Leadership> leadership() {
    QueueLeadership current = currentLeadership;
    return current != null && current.isHeld() ? Optional.of(current) : Optional.empty();
  }

  @Override
  public void close() {
    Acquisition last;
    QueueLeadership held;
    synchronized (lock) {
      closed = true;
      last = acquisition;
      held = currentLeadership;
    }
    if (held != null) {
      resign(held);
    } else if (last != null && !last.abandon(new HoldLostException(LossReason.CLOSED))) {
      new QueueLeadership(name, last, this).abandon();
    }
  }

  @Override
  public CompletableFuture<Void> withdraw() {
    close();
    CompletableFuture<Void> reported = new CompletableFuture<>();
    if (caller == Thread.currentThread()) {
      reported.complete(null);
    } else {
      tasks.add(() -> reported.complete(null)); // after the last call, if there is one
      turn.signal();
    }
    return reported;
  }

  private void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }
}
