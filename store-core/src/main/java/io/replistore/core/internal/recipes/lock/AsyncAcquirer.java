package io.replistore.core.internal.recipes.lock;

import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.AcquisitionTimer;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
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
  private final String what;
  private final Function<BoundSession, Acquisition> newPlace;
  private final RequestFuture<T> result;

  /** The result with the handle; written before it is offered to the application. */
  private volatile @Nullable T offered;

  /**
   * @param what its name in error messages. Calls with the same name keep their order
   */
  AsyncAcquirer(
      SessionSource sessions,
      String what,
      AcquisitionTimer timer,
      Function<BoundSession, Acquisition> newPlace) {
    this.sessions = sessions;
    this.what = what;
    this.newPlace = newPlace;
    this.result = new RequestFuture<>(sessions.context().ticker());
    if (!timer.equals(AcquisitionTimer.NONE)) {
      result.onOutcome((value, failure) -> endTimer(timer, value, failure));
    }
  }

  @SuppressWarnings("ReferenceEquality") // any other value is the application's own
  private void endTimer(AcquisitionTimer timer, @Nullable T value, @Nullable Throwable failure) {
    if (failure != null) {
      timer.end(false, Futures.cause(failure));
    } else if (value == null || value != offered) {
      timer.end(false, new CancellationException("the application has completed the future"));
    } else {
      timer.end(!(value instanceof Optional<?> tried) || tried.isPresent(), null);
    }
  }

  /**
   * Waits for a place until {@code deadline}.
   *
   * @param share see {@link CallOrder#WHOLE}
   * @param operation its name in the error if the call is not allowed
   */
  CompletableFuture<T> acquire(
      long share, String operation, Deadline deadline, Function<Acquisition, T> handle) {
    request(
        () ->
            calls()
                .asOneTxn(() -> enterInTurn(share, operation, deadline))
                .thenCompose(place -> held(place, deadline)),
        place -> handle.apply(place.orElseThrow()));
    return result;
  }

  /**
   * Takes a place if that is possible without waiting.
   *
   * @param operation its name in the error if the call is not allowed
   * @param mayBeFree false if an attempt would be useless
   * @param handle receives the place if it is held
   */
  CompletableFuture<T> tryAcquire(
      String operation,
      Supplier<CompletableFuture<Boolean>> mayBeFree,
      Function<Optional<Acquisition>, T> handle) {
    request(() -> calls().asOneTxn(() -> enterOnce(operation, mayBeFree)), handle);
    return result;
  }

  private void request(
      Supplier<CompletableFuture<Optional<Acquisition>>> call,
      Function<Optional<Acquisition>, T> handle) {
    CompletableFuture<Optional<Acquisition>> delivered = new CompletableFuture<>();
    var _ =
        delivered.whenComplete((place, failure) -> {
          if (failure != null) {
            result.completeExceptionally(failure);
          } else if (place.isEmpty() || result.accepts(() -> request(call, handle))) {
            T value = handle.apply(place);
            offered = value;
            result.complete(value);
          } else {
            place.get().discard();
          }
        });
    calls().deliver(calls().admit(call), Function.identity(), delivered);
  }

  private AsyncCalls calls() {
    return sessions.context().async();
  }

  /** Completes when the place is in the queue. */
  private CompletableFuture<Acquisition> enterInTurn(
      long share, String operation, Deadline deadline) {
    sessions.checkPermitted(operation);
    CompletableFuture<BoundSession> ready = session(deadline);
    return CallOrder.of(sessions)
        .inTurn(what, share, ready, deadline, session -> enterUntil(session, deadline));
  }

  private CompletableFuture<Acquisition> enterUntil(BoundSession session, Deadline deadline) {
    Acquisition place = enter(session, RequestTimeouts.until(deadline, session.store()));
    Ticker.Timer timer = deadline.whenOver(place::stopWaiting);
    var _ = place.outcome().whenComplete((held, failure) -> timer.cancel());
    return place.entered().thenApply(entered -> place);
  }

  private CompletableFuture<Optional<Acquisition>> held(Acquisition place, Deadline deadline) {
    return place
        .outcome()
        .thenCompose(isHeld ->
            isHeld
                ? CompletableFuture.completedFuture(Optional.of(place))
                : Acquirer.timeoutAsync(place, deadline, what)
                    .thenCompose(CompletableFuture::failedFuture));
  }

  private CompletableFuture<Optional<Acquisition>> enterOnce(
      String operation, Supplier<CompletableFuture<Boolean>> mayBeFree) {
    sessions.checkPermitted(operation);
    CompletableFuture<Optional<BoundSession>> ready =
        calls()
            .step(mayBeFree)
            .thenCompose(isWorthIt ->
                isWorthIt
                    ? sessions.next().thenApply(Optional::of)
                    : CompletableFuture.completedFuture(Optional.empty()));
    Deadline now = Deadline.after(Duration.ZERO, sessions.context().ticker());
    return CallOrder.of(sessions)
        .inTurn(
            what,
            CallOrder.SLIGHT,
            ready,
            now,
            session ->
                session
                    .map(this::enterOnce)
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
  }

  private CompletableFuture<Optional<Acquisition>> enterOnce(BoundSession session) {
    Acquisition place = enter(session, RequestTimeouts.DEFAULT);
    return place.outcome().thenApply(held -> held ? Optional.of(place) : Optional.empty());
  }

  /** Like {@link SessionSource#now(Deadline)}. */
  private CompletableFuture<BoundSession> session(Deadline deadline) {
    CompletableFuture<BoundSession> next = sessions.next();
    if (next.isDone()) {
      return next;
    }
    return BlockingWaits.within(next, deadline, sessions.store(), sessions.context().ticker())
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof UnavailableException cause
                    && RequestFailures.hasNoResponse(cause)
                    && !deadline.isOver()
                    && !result.isOver()
                ? session(deadline)
                : CompletableFuture.failedFuture(failure));
  }

  @SuppressWarnings("ReferenceEquality") // only that very object can release the place
  private Acquisition enter(BoundSession session, RequestTimeouts timing) {
    if (result.isOver()) {
      throw new UnavailableException("cancelled before it was sent");
    }
    Acquisition place = newPlace.apply(session);
    Acquisition _ =
        calls()
            .step(() -> {
              place.enter(timing);
              return place;
            });
    result.onOutcome((value, failure) -> {
      if (value == null || value != offered) {
        place.discard();
      }
    });
    return place;
  }
}
