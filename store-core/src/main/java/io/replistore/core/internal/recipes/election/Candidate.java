package io.replistore.core.internal.recipes.election;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.ElectionOptions;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.NeverBlocks;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.lock.Acquisition;
import io.replistore.core.internal.recipes.lock.Predecessors;
import io.replistore.core.internal.recipes.lock.QueuedKey;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import io.replistore.core.internal.recipes.session.RecipeName;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A candidate in an election. It takes a place in the queue, and a new one whenever it loses the
 * last. It hands over and rejoins only when the leader's work has stopped, and pauses outside the
 * queue after that work has failed.
 *
 * <p>Only the {@link #loop} changes its state.
 */
final class Candidate implements Candidacy, RecipeLoop.Recipe, OpenWork.Work {
  private static final Log log = Slf4jLog.of(Candidate.class);

  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  /** How often closing checks whether the leader's work waits for the closing thread. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** A listener that runs the work itself, and stops it with an interrupt. */
  interface Worker extends CandidateListener {
    /** Completes when the work of the latest leadership has stopped. */
    CompletableFuture<Void> returned();
  }

  private final String name;
  private final SessionSource sessions;
  private final RecipeContext context;
  private final RecipeKeys keys;
  private final Bytes value;
  private final CandidateListener listener;
  private final Executor listeners;
  private final Duration handOverTimeout;
  private final BlockedRecipes.Status status;
  private final BlockedRecipes.Status failing;
  private final FailureStreak streak = new FailureStreak();
  private final Backoff pauses = FailureStreak.trials();
  private final RecipeLoop loop;
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private final CompletableFuture<Void> settled = left.copy();

  /** Set when it begins to leave, so that all who close it share one timeout. In real time. */
  private final AtomicReference<@Nullable Deadline> closeDeadline = new AtomicReference<>();

  private volatile boolean isClosed;
  private volatile @Nullable QueueLeadership leadership;

  /** As {@link #leadership}, but kept during the hand-over. */
  private volatile @Nullable QueueLeadership lastWon;

  private boolean isPauseDue;

  /** Forgets the failures; null until the leader's work has ended by itself. */
  private Ticker.@Nullable Timer recovery;

  /** The place in the queue, until it leads or fails. */
  private volatile @Nullable Acquisition place;

  /** Completes when the listener has returned from all calls so far. */
  private CompletableFuture<Void> calls = DONE;

  /** Completes when the last hand-over is over, or has timed out. */
  private CompletableFuture<Void> handedOver = DONE;

  /** Whether the listener was last notified of an election. Confined to the listener's calls. */
  private boolean isNotifiedElected;

  /** The thread that calls the listener, if one does. */
  private volatile @Nullable Thread caller;

  Candidate(
      String name,
      SessionSource sessions,
      RecipeKeys keys,
      Bytes value,
      CandidateListener listener,
      ElectionOptions options) {
    this.name = name;
    this.sessions = sessions;
    this.keys = keys;
    this.value = value;
    this.listener = listener;
    context = sessions.context();
    listeners = task -> Tasks.executeOrRun(context.listeners(), task);
    handOverTimeout = options.handOverTimeout();
    status = context.blocked().add("a candidate of election", name);
    failing = context.blocked().add("the leader of election", name);
    loop = new RecipeLoop(context, status, this);
  }

  /** Joins the election: with an open session at once, so in call order. Does not block. */
  void start() {
    CompletableFuture<BoundSession> session = Futures.of(sessions::next);
    if (session.isDone() && !session.isCompletedExceptionally()) {
      enter(session.join()); // no turn can begin before its request is sent
    } else {
      loop.awaitSession(sessions, session, this::enter);
    }
  }

  @Override
  public void step() {
    if (isClosed || leadership != null || loop.isWaiting()) {
      return;
    }
    if (isPauseDue) {
      isPauseDue = false;
      // If it is not elected in that time, another candidate does the work.
      loop.pause(pauses, () -> recoverLater(failing::onWorking));
    } else {
      loop.awaitSession(sessions, this::enter);
    }
  }

  private void enter(BoundSession session) {
    if (isClosed) {
      return;
    }
    Bytes key = keys.ticket(session.sessionLease());
    Predecessors predecessors = new Predecessors.All(keys.all());
    Acquisition taken =
        new Acquisition(new QueuedKey(session, key, value, predecessors), Mode.WAIT);
    place = taken;
    loop.await(
        taken.outcome(),
        held -> lead(taken),
        failure -> {
          place = null;
          loop.retry(failure);
        });
    taken.enter(
        new Acquisition.WaitListener() {
          @Override
          public void onWaiting() {
            postIfCurrent(taken, Candidate.this::onWorking);
          }

          @Override
          public void onRetrying(StoreException cause) {
            postIfCurrent(taken, () -> status.onFailure(cause));
          }
        });
  }

  private void postIfCurrent(Acquisition taken, Runnable event) {
    loop.post(() -> {
      if (taken == place) {
        event.run();
      }
    });
  }

  private void onWorking() {
    loop.onProgress();
    loop.onWorking();
  }

  private void lead(Acquisition held) {
    place = null;
    onWorking();
    QueueLeadership won = new QueueLeadership(name, held, this);
    context
        .events()
        .report(
            RecipeEvent.LEADERSHIP_GAINED,
            () ->
                log.info(
                    "gained a leadership recipe={} token={}",
                    RecipeName.of(held.key()),
                    won.token()));
    leadership = won;
    lastWon = won;
    if (recovery != null) {
      recoverLater(this::forgetFailures);
    }
    call(() -> {
      // A win just before close is not reported: the work would start only to be stopped.
      if (!isClosed) {
        isNotifiedElected = true;
        notifyElected(won);
      }
    });
    won.onLost((LossListener & NeverBlocks) reason -> loop.post(() -> onLost(won, reason)));
  }

  private void notifyElected(QueueLeadership won) {
    try {
      listener.onElected(won);
    } catch (Throwable e) {
      giveUp(won, e);
      throw e;
    }
  }

  /** The leader's work has ended by itself, so the other candidates try first. */
  void giveUp(QueueLeadership held, @Nullable Throwable failure) {
    loop.post(() -> {
      cancelRecovery();
      if (failure == null) {
        forgetFailures();
      } else {
        streak.onFailure(failure);
      }
      if (streak.keepsFailing()) {
        failing.onBlocked("its work keeps failing: " + streak.cause());
      }
      isPauseDue = true;
      stepDown(held, LossReason.CLOSED);
    });
  }

  private void forgetFailures() {
    streak.reset();
    pauses.reset();
    failing.onWorking();
  }

  private void recoverLater(Runnable forget) {
    cancelRecovery();
    recovery = context.ticker().schedule(FailureStreak.PAUSE_MAX, () -> loop.post(forget));
  }

  private void cancelRecovery() {
    if (recovery != null) {
      recovery.cancel();
    }
  }

  private void onLost(QueueLeadership lost, LossReason reason) {
    if (lost == leadership) {
      revoke(reason);
      loop.await(calls, returned -> {}, loop::retry);
    }
  }

  private void revoke(LossReason reason) {
    leadership = null;
    call(() -> {
      if (isNotifiedElected) {
        isNotifiedElected = false;
        listener.onRevoked(reason);
      }
    });
    if (listener instanceof Worker worker) {
      calls = calls.thenCompose(notified -> worker.returned());
    }
  }

  /** Called on the application's thread. Blocks for the release, unless it follows a hand-over. */
  void resign(QueueLeadership held) {
    if (handOverTimeout.isZero()) {
      held.close();
    }
    loop.post(() -> stepDown(held, LossReason.CLOSED));
  }

  private void stepDown(QueueLeadership held, LossReason reason) {
    if (held != leadership) {
      return;
    }
    if (!(listener instanceof Worker)) {
      held.depart();
    }
    revoke(reason);
    CompletableFuture<Void> returned = calls;
    if (handOverTimeout.isZero()) {
      held.abandon(); // if it was won during close
    } else {
      handedOver = limited(returned).thenCompose(due -> release(held, returned));
    }
    loop.await(CompletableFuture.allOf(handedOver, returned), over -> {}, loop::retry);
  }

  private CompletableFuture<Void> release(QueueLeadership held, CompletableFuture<Void> returned) {
    if (!returned.isDone()) {
      warnOfOverlap(held);
    }
    return limited(CompletableFuture.allOf(held.closeAsync(), returned));
  }

  private void warnOfOverlap(QueueLeadership held) {
    if (held.acquisition().isHeld()) {
      log.warn(
          "a leader's handler has not returned, and may overlap with the next leader election={}",
          MessageText.quoted(name));
    }
  }

  private CompletableFuture<Void> limited(CompletableFuture<Void> wait) {
    return Deadline.after(handOverTimeout, context.ticker()).limit(wait);
  }

  private void call(Runnable call) {
    calls =
        calls.thenRunAsync(
            () -> {
              caller = Thread.currentThread();
              ListenerCall.run("a candidate listener", call);
              caller = null;
            },
            listeners);
  }

  @Override
  public void onRejected(StoreException cause) {
    call(() -> {
      if (!isClosed) {
        listener.onJoinRejected(cause);
      }
    });
  }

  @Override
  public void onStopped(StoreException cause) {
    if (!(cause instanceof HoldLostException || cause instanceof StoreClosedException)) {
      onRejected(cause);
    }
    leave(LossReason.CLOSED);
  }

  private void leave(LossReason reason) {
    QueueLeadership held = leadership;
    if (held != null) {
      stepDown(held, reason);
    } else if (place != null) {
      new QueueLeadership(name, place, this).abandon();
    }
    loop.end();
    cancelRecovery();
    failing.close();
    // A listener that outlasts the hand-over has had its time.
    CompletableFuture<Void> last =
        handOverTimeout.isZero() ? calls : handedOver.isDone() ? limited(calls) : handedOver;
    var _ = last.whenComplete((done, failure) -> left.complete(null));
  }

  @Override
  public Optional<Leadership> leadership() {
    QueueLeadership current = leadership;
    return current != null && !isClosed && current.isHeld()
        ? Optional.of(current)
        : Optional.empty();
  }

  @Override
  public CompletableFuture<Void> withdraw() {
    beginLeaving();
    return caller == Thread.currentThread()
        ? CompletableFuture.completedFuture(null)
        : left.thenRunAsync(() -> {}, listeners);
  }

  @Override
  public void close() {
    beginLeaving();
    // A store without threads has done by now what it can do before this call returns.
    if (!context.async().isInline()) {
      awaitHandOver(left, this);
    }
  }

  /**
   * Waits until {@code work} is {@code over}, unless it waits for this thread, and releases the
   * leadership. In real time, because the store's clock may be manual or closed. If this returns
   * early, the hand-over continues.
   */
  void awaitHandOver(CompletableFuture<Void> over, OpenWork.Work work) {
    Deadline deadline = Objects.requireNonNull(closeDeadline.get());
    while (!over.isDone() && !deadline.isOver()) {
      if (work.waitsFor(Set.of(Thread.currentThread()))) {
        return;
      }
      context.async().dispatcher().beforeWait(over);
      try {
        over.get(Math.min(deadline.leftNanos(), RECHECK_NANOS), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (ExecutionException | TimeoutException e) {
        // The condition of the loop decides.
      }
    }
    QueueLeadership held = lastWon;
    if (held != null) {
      if (!over.isDone()) {
        warnOfOverlap(held);
      }
      held.close();
    }
    settled.complete(null);
  }

  /** Completes when it has left the election, or when closing has given its work up. */
  CompletableFuture<Void> settled() {
    return settled;
  }

  @Override
  public Collection<Thread> threads() {
    return Stream.ofNullable(caller).toList();
  }

  @Override
  public void stop() {
    beginLeaving(LossReason.STORE_CLOSED);
  }

  private void beginLeaving() {
    beginLeaving(LossReason.CLOSED);
  }

  private void beginLeaving(LossReason reason) {
    closeDeadline.compareAndSet(null, Deadline.inRealTime(handOverTimeout));
    isClosed = true;
    QueueLeadership held = leadership;
    if (held != null && handOverTimeout.isZero()) {
      held.close();
    }
    Acquisition waiting = place;
    if (waiting != null) { // at once, or it could still win when the caller closes the leader next
      waiting.abandon(new HoldLostException(LossReason.CLOSED));
    }
    loop.post(() -> leave(reason));
  }
}
