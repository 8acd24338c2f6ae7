package io.replistore.core.internal.recipes.number;

import io.replistore.api.coordination.CounterSwap;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.error.ContendedException;
import io.replistore.core.internal.recipes.number.Additions.Addition;
import io.replistore.core.internal.recipes.number.NumberCell.Outcome;
import io.replistore.core.internal.recipes.number.NumberCell.Seen;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A counter in a cell. */
public final class StoreCounter implements SharedCounter {
  private final NumberCell cell;
  private final SessionSource sessions;

  public StoreCounter(SessionSource sessions, String name) {
    this.cell = new NumberCell(sessions, RecipeKind.COUNTER, name);
    this.sessions = sessions;
  }

  @Override
  public CounterValue get() {
    return value(cell.read());
  }

  @Override
  public CompletableFuture<CounterValue> getAsync() {
    return async().start(() -> cell.readAsync().thenApply(StoreCounter::value));
  }

  @Override
  public CounterValue addAndGet(long delta) {
    sessions.checkPermitted("updateAndGet");
    return Additions.apply(sessions, cell, new Addition(delta));
  }

  @Override
  public CompletableFuture<CounterValue> addAndGetAsync(long delta) {
    return writeAsync(
        "updateAndGet",
        () -> {
          Addition addition = new Addition(delta);
          Additions.submit(sessions, cell, addition);
          return addition.result;
        });
  }

  @Override
  public CounterValue updateAndGet(LongUnaryOperator update) {
    sessions.checkPermitted("updateAndGet");
    return value(cell.update(seen -> update.applyAsLong(seen.number())));
  }

  @Override
  public CounterSwap compareAndSet(long expected, long update) {
    sessions.checkPermitted("compareAndSet");
    ConflictRetry retry = new ConflictRetry(cell::recipe);
    Seen seen = cell.read();
    while (seen.number() == expected) {
      Outcome outcome = cell.replace(seen, update);
      if (outcome.done()) {
        return new CounterSwap(true, value(outcome));
      }
      retry.failed();
      seen = cell.next(outcome, retry);
    }
    return new CounterSwap(false, value(seen));
  }

  @Override
  public CounterSwap compareAndSet(CounterValue expected, long update) {
    Objects.requireNonNull(expected, "expected");
    sessions.checkPermitted("compareAndSet");
    Seen seen = cell.read();
    if (!value(seen).equals(expected)) { // combined additions share a revision
      return new CounterSwap(false, value(seen));
    }
    Outcome outcome = cell.replace(seen, update);
    return new CounterSwap(outcome.done(), value(outcome));
  }

  @Override
  public CompletableFuture<CounterSwap> compareAndSetAsync(long expected, long update) {
    return swapAsync(now -> now.value() == expected, update);
  }

  @Override
  public CompletableFuture<CounterSwap> compareAndSetAsync(CounterValue expected, long update) {
    return swapAsync(expected::equals, update);
  }

  private CompletableFuture<CounterSwap> swapAsync(
      Predicate<CounterValue> isExpected, long update) {
    return writeAsync(
        "compareAndSet",
        () ->
            async()
                .step(cell::readAsync)
                .thenCompose(seen -> swapAsync(seen, isExpected, update, 0)));
  }

  /** Needs no backoff, because a conflict is retried only if it left the value unchanged. */
  private CompletableFuture<CounterSwap> swapAsync(
      Seen seen, Predicate<CounterValue> isExpected, long update, int conflicts) {
    if (!isExpected.test(value(seen))) {
      return CompletableFuture.completedFuture(new CounterSwap(false, value(seen)));
    }
    if (conflicts == ConflictRetry.ATTEMPTS_MAX) {
      throw new ContendedException(cell.recipe(), conflicts);
    }
    return cell.replaceAsync(seen, update, sessions.context())
        .thenCompose(outcome ->
            outcome.done()
                ? CompletableFuture.completedFuture(new CounterSwap(true, value(outcome)))
                : swapAsync(outcome.now().orElseThrow(), isExpected, update, conflicts + 1));
  }

  private <T> CompletableFuture<T> writeAsync(
      String operation, Supplier<CompletableFuture<T>> steps) {
    return async()
        .start(() -> {
          sessions.checkPermitted(operation);
          return async().asOneTxn(steps);
        });
  }

  private AsyncCalls async() {
    return sessions.context().async();
  }

  private static CounterValue value(Seen seen) {
    return new CounterValue(seen.number(), seen.revision());
  }

  private static CounterValue value(Outcome outcome) {
    return new CounterValue(outcome.number(), outcome.revision());
  }
}
