package io.replistore.core.recipes.lock;

import io.replistore.api.error.UnavailableException;
import io.replistore.core.recipes.request.AsyncCalls;
import io.replistore.core.recipes.request.BlockingWaits;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.SessionSource;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One asynchronous call that acquires a place in a queue; the counterpart of {@link Acquirer}. If
 * the application completes the future itself, as {@code cancel} and {@code orTimeout} do, the
 * place is given up even if it is already held.
 *
 * @param <T> the result for the application
 */
final class AsyncAcquirer<T> {
  private final SessionSource sessions;
  private final Function<BoundSession, Acquisition> newPlace;
  private final CompletableFuture<T> result = new CompletableFuture<>();

  /** The result with the handle; written before it is offered to the application. */
  private volatile @Nullable T offered;

  AsyncAcquirer(SessionSource sessions, Function<BoundSession, Acquisition> newPlace) {
    this.sessions = sessions;
    this.newPlace = newPlace;
  }

  /**
   * Waits for a place until {@code deadline}.
   *
   * @param checks fails if the call is not allowed
   * @param what its name in error messages
   */
  CompletableFuture<T> acquire(
      Supplier<CompletableFuture<?>> checks,
      Deadline deadline,
      String what,
      Function<Acquisition, T> handle) {
    return run(
        () ->
            checks
                .get()
                .thenCompose(checked -> session(deadline))
                .thenCompose(session -> enterUntil(session, deadline)),
        place -> {
          if (!place.outcome().join()) {
            throw Acquirer.timeout(place, deadline, what);
          }
          return handle.apply(place);
        });
  }

  /**
   * Takes a place if that is possible without waiting.
   *
   * @param mayBeFree fails if the call is not allowed; false if an attempt would be useless
   * @param handle receives the place if it is held
   */
  CompletableFuture<T> tryAcquire(
      Supplier<CompletableFuture<Boolean>> mayBeFree, Function<Optional<Acquisition>, T> handle) {
    return run(
        () ->
            calls()
                .asOneTxn(
                    () ->
                        calls()
                            .step(mayBeFree)
                            .thenCompose(
                                isWorthIt ->
                                    isWorthIt
                                        ? enterOnce()
                                        : CompletableFuture.completedFuture(
                                            Optional.<Acquisition>empty()))),
        handle);
  }

  private <S> CompletableFuture<T> run(Supplier<CompletableFuture<S>> call, Function<S, T> last) {
    calls().deliver(calls().admit(call), last.andThen(this::offer), result);
    return result;
  }

  private AsyncCalls calls() {
    return sessions.context().async();
  }

  private T offer(T value) {
    offered = value;
    return value;
  }

  /** Like {@link SessionSource#now(Deadline)}. */
  private CompletableFuture<BoundSession> session(Deadline deadline) {
    CompletableFuture<BoundSession> next = sessions.next();
    if (next.isDone()) {
      return next;
    }
    return BlockingWaits.within(next, deadline, sessions.part(), sessions.context().ticker())
        .exceptionallyCompose(
            failure ->
                Futures.cause(failure) instanceof UnavailableException cause
                        && RequestFailures.hasNoResponse(cause)
                        && !deadline.isOver()
                        && !result.isDone()
                    ? session(deadline)
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Acquisition> enterUntil(BoundSession session, Deadline deadline) {
    Acquisition place = enter(session, RequestTimeouts.until(deadline, session.part()));
    Ticker.Timer timer = deadline.whenOver(place::stopWaiting);
    return place.outcome().whenComplete((held, failure) -> timer.cancel()).thenApply(held -> place);
  }

  private CompletableFuture<Optional<Acquisition>> enterOnce() {
    return sessions
        .next()
        .thenApply(session -> calls().step(() -> enter(session, RequestTimeouts.DEFAULT)))
        .thenCompose(
            place ->
                place.outcome().thenApply(held -> held ? Optional.of(place) : Optional.empty()));
  }

  @SuppressWarnings("ReferenceEquality") // only that very object can release the place
  private Acquisition enter(BoundSession session, RequestTimeouts timing) {
    if (result.isDone()) {
      throw new UnavailableException("cancelled before it was sent");
    }
    Acquisition place = newPlace.apply(session);
    place.enter(timing);
    CompletableFuture<?> unused =
        result.whenComplete(
            (value, failure) -> {
              if (value == null || value != offered) {
                place.discard();
              }
            });
    return place;
  }
}
