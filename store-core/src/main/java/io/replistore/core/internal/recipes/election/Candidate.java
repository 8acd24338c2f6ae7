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
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.NeverBlocks;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.lock.Acquisition;
import io.replistore.core.internal.recipes.lock.Predecessors;
import io.replistore.core.internal.recipes.lock.QueuedKey;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import io.replistore.core.internal.recipes.session.RecipeName;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A candidate in an election. It takes a place in the queue, and a new one whenever it loses the
 * last. It rejoins only after its listener has returned from {@code onRevoked}.
 *
 * <p>Only the {@link #loop} changes its state.
 */
final class Candidate implements Candidacy, RecipeLoop.Recipe {
  private static final Log log = Slf4jLog.of(Candidate.class);

  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final String name;
  private final SessionSource sessions;
  private final RecipeContext context;
  private final RecipeKeys keys;
  private final Bytes value;
  private final CandidateListener listener;
  private final Executor listeners;
  private final Duration handOverTimeout;
  private final BlockedRecipes.Status status;

  /** Shows that {@code onElected} has thrown, until that leadership ends. */
  private final BlockedRecipes.Status listenerStatus;

  private final RecipeLoop loop;
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private volatile boolean isClosed;
  private volatile @Nullable QueueLeadership leadership;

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
    listenerStatus = context.blocked().add("the leader of election", name);
    loop = new RecipeLoop(context, status, this);
  }

  /** Joins the election: with an open session at once, so in call order. Does not block. */
  void start() {
    status.replaceRejected(
        List.of(sessions.store(), keys.all(), value, listener.getClass()), this::beginLeaving);
    CompletableFuture<BoundSession> session = Futures.of(sessions::next);
    if (session.isDone() && !session.isCompletedExceptionally()) {
      enter(session.join()); // no turn can begin before its request is sent
    } else {
      loop.awaitSession(sessions, session, this::enter);
    }
  }

  @Override
  public void step() {
    if (!isClosed && leadership == null && !loop.isWaiting()) {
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
      listenerStatus.onBlocked(FailureStreak.ofElectedListener(e));
      throw e;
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
        listenerStatus.onWorking();
        listener.onRevoked(reason);
      }
    });
  }

  /** Called on the application's thread. Blocks for the release, unless it follows a hand-over. */
  void resign(QueueLeadership held) {
    if (handOverTimeout.isZero()) {
      held.close();
    }
    loop.post(() -> stepDown(held));
  }

  private void stepDown(QueueLeadership held) {
    if (held != leadership) {
      return;
    }
    revoke(LossReason.CLOSED);
    CompletableFuture<Void> returned = calls;
    if (handOverTimeout.isZero()) {
      held.abandon(); // if it was won during close
    } else {
      handedOver =
          limited(returned)
              .thenCompose(due -> limited(CompletableFuture.allOf(held.closeAsync(), returned)));
    }
    loop.await(CompletableFuture.allOf(handedOver, returned), over -> {}, loop::retry);
  }

  /** Completes with {@code wait}, or after the hand-over timeout. */
  private CompletableFuture<Void> limited(CompletableFuture<Void> wait) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Ticker.Timer timeout = context.ticker().schedule(handOverTimeout, () -> over.complete(null));
    var _ = wait.whenComplete((done, failure) -> over.complete(null));
    return over.thenRun(timeout::cancel);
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
    leave();
  }

  private void leave() {
    QueueLeadership held = leadership;
    if (held != null) {
      stepDown(held);
    } else if (place != null) {
      new QueueLeadership(name, place, this).abandon();
    }
    loop.end();
    // A listener that outlasts the hand-over has had its time.
    CompletableFuture<Void> last =
        handOverTimeout.isZero() ? calls : handedOver.isDone() ? limited(calls) : handedOver;
    var _ = last.whenComplete((done, failure) -> left.complete(null));
  }

  @Override
  public Optional<Leadership> leadership() {
    QueueLeadership current = leadership;
    return current != null && !isClosed && !current.hasResigned() && current.isHeld()
        ? Optional.of(current)
        : Optional.empty();
  }

  @Override
  public CompletableFuture<Void> withdraw() {
    beginLeaving();
    return isInsideListener()
        ? CompletableFuture.completedFuture(null)
        : left.thenRunAsync(() -> {}, listeners);
  }

  @Override
  public void close() {
    beginLeaving();
    // A store without threads has done by now what it can do before this call returns.
    if (!handOverTimeout.isZero() && !isInsideListener() && !context.async().isInline()) {
      try {
        left.get();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException e) {
        throw new AssertionError("leaving never fails", e);
      }
    }
  }

  private void beginLeaving() {
    isClosed = true;
    QueueLeadership held = leadership;
    if (held != null && handOverTimeout.isZero()) {
      held.close();
    }
    Acquisition waiting = place;
    if (waiting != null) { // at once, or it could still win when the caller closes the leader next
      waiting.abandon(new HoldLostException(LossReason.CLOSED));
    }
    loop.post(this::leave);
  }

  private boolean isInsideListener() {
    return caller == Thread.currentThread();
  }
}
