package io.replistore.core.internal.recipes.session;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.time.Ticker;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The serial loop of a long-lived recipe. Each turn runs the posted events and then one step of the
 * recipe, so the recipe's state needs no lock. A turn runs on the library's threads and never
 * blocks. Only {@link #signal} and {@link #post} may be called from outside a turn, once the first
 * one can have begun.
 *
 * <p>It has the one retry rule: every failure is retried with backoff, until the recipe is closed,
 * its store is closed, or the caller's own session has ended. Health shows a rejection until the
 * recipe works again.
 */
public final class RecipeLoop {
  /** A recipe's side of the loop. Called in a turn, and not after {@link #end}. */
  public interface Recipe {
    /** Acts on the current state. Starts no request while the loop {@link #isWaiting}. */
    void step();

    /** The store has rejected the recipe. Called once for a series of equal rejections. */
    default void onRejected(StoreException cause) {}

    /** The recipe works again after {@link #onRejected}. */
    default void onRecovered() {}

    /** The store was closed or has failed, or the caller's own session has ended. */
    void onStopped(StoreException cause);
  }

  private final Recipe recipe;
  private final Ticker ticker;
  private final BlockedRecipes.Status status;
  private final CoalescingTask turn;
  private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
  private final Backoff backoff = new Backoff();
  private final Backoff reconnects = Revocations.newBackoff();
  private CompletableFuture<Boolean> paused = CompletableFuture.completedFuture(true);
  private boolean isWaiting;
  private boolean isEnded;

  /** The type of the last rejection that was reported, so that retries do not repeat it. */
  private @Nullable Class<?> rejection;

  public RecipeLoop(RecipeContext context, BlockedRecipes.Status status, Recipe recipe) {
    this(context.own(), context.ticker(), status, recipe);
  }

  /** A loop whose turns run on {@code threads}. */
  public RecipeLoop(Executor threads, Ticker ticker, BlockedRecipes.Status status, Recipe recipe) {
    this.recipe = recipe;
    this.ticker = ticker;
    this.status = status;
    turn = new CoalescingTask(threads, this::takeTurn);
  }

  /** Requests a turn. The caller must not hold a lock. */
  public void signal() {
    turn.signal();
  }

  /** Runs {@code event} at the start of a turn, unless the loop has ended by then. */
  public void post(Runnable event) {
    events.add(event);
    turn.signal();
  }

  private void takeTurn() {
    try {
      runEventsAndStep();
    } catch (RuntimeException | Error e) {
      // Nothing else may signal this loop again, and then the recipe would stop unnoticed.
      status.onFailure(RequestFailures.asStoreException(e));
      if (!isEnded && !isWaiting) {
        pause(() -> {});
      }
      if (!events.isEmpty()) {
        turn.signal();
      }
      throw e;
    }
  }

  private void runEventsAndStep() {
    for (Runnable event = events.poll(); event != null; event = events.poll()) {
      if (!isEnded) {
        event.run();
      }
    }
    if (!isEnded) {
      recipe.step();
    }
  }

  /** Whether a future or a backoff is outstanding. */
  public boolean isWaiting() {
    return isWaiting;
  }

  /** Waits for {@code future}, and continues in a later turn. One wait at a time. */
  public <T> void await(
      CompletableFuture<T> future, Consumer<T> onResult, Consumer<StoreException> onFailure) {
    isWaiting = true;
    var _ =
        future.whenComplete((result, failure) ->
            post(() -> {
              isWaiting = false;
              if (failure == null) {
                onResult.accept(result);
              } else {
                onFailure.accept(classify(Futures.cause(failure)));
              }
            }));
  }

  /** An OutOfMemoryError or a bug does not mean that the store has failed, so it is retried. */
  private StoreException classify(Throwable cause) {
    if (cause instanceof StoreException known) {
      return known;
    }
    status.onFailure(RequestFailures.asStoreException(cause));
    return new IndeterminateException("a request failed unexpectedly", cause);
  }

  /** Waits for the next session. Stops the recipe if the caller's own one has ended. */
  public void awaitSession(SessionSource sessions, Consumer<BoundSession> onOpen) {
    awaitSession(sessions, Futures.of(sessions::next), onOpen);
  }

  /** The same, for a session that was already requested from {@code sessions}. */
  public void awaitSession(
      SessionSource sessions, CompletableFuture<BoundSession> next, Consumer<BoundSession> onOpen) {
    await(next, onOpen, sessions.isReplaced() ? this::retrySession : recipe::onStopped);
  }

  /**
   * A leader must return as soon as an outage ends. The short backoff adds little load, because all
   * recipes of a store share one request for the session.
   */
  private void retrySession(StoreException failure) {
    if (RequestFailures.isUnreached(failure)) {
      report(failure);
      pause(reconnects, () -> {});
    } else {
      retry(failure);
    }
  }

  /** An attempt has failed. The recipe's next request follows after a backoff. */
  public void retry(StoreException failure) {
    retry(failure, () -> {});
  }

  /** As {@link #retry(StoreException)}, and runs {@code then} after the backoff. */
  public void retry(StoreException failure, Runnable then) {
    if (RequestFailures.isFinal(failure)) {
      recipe.onStopped(failure);
    } else {
      report(failure);
      pause(then);
    }
  }

  /** Reports why the recipe cannot work, without a backoff. Ignores an outage. */
  public void report(StoreException cause) {
    status.onFailure(cause);
    if (!RequestFailures.isUnreached(cause) && !cause.getClass().equals(rejection)) {
      rejection = cause.getClass();
      recipe.onRejected(cause);
    }
  }

  /** Waits for the next backoff, and then runs {@code then}. */
  public void pause(Runnable then) {
    pause(backoff, then);
  }

  /** The same, for a recipe that needs other delays. */
  public void pause(Backoff delays, Runnable then) {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    Ticker.Timer timer = ticker.schedule(delays.next(), () -> over.complete(true));
    var _ = over.thenRun(timer::cancel);
    paused = over;
    await(over, done -> then.run(), failure -> {});
  }

  /** Cuts the current backoff short, if there is one. */
  public void resume() {
    paused.complete(true);
  }

  /** A request has succeeded, so the next backoff is the shortest again. */
  public void onProgress() {
    backoff.reset();
  }

  /** The recipe has reached the state that it wants, so health no longer shows it. */
  public void onWorking() {
    status.onWorking();
    if (rejection != null) {
      rejection = null;
      recipe.onRecovered();
    }
  }

  /** Ends the loop: no further event or step runs. */
  public void end() {
    isEnded = true;
    status.close();
    resume();
  }
}
