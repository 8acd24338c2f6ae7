package io.replistore.gateway.service.flow;

import io.replistore.gateway.translate.Outcomes;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A future that propagates cancellation to the future it waits for, unlike those of the JDK. */
public final class CancellableFuture<T> extends CompletableFuture<T> {
  private CancellableFuture() {}

  public static <T> CancellableFuture<T> of(CompletableFuture<T> source) {
    CancellableFuture<T> steps = new CancellableFuture<>();
    steps.follow(source);
    return steps;
  }

  /** Applies {@code action} sequentially, as there may be many items. Cancelling stops it. */
  public static <T> CancellableFuture<Boolean> each(
      Iterable<T> all, Function<? super T, CompletableFuture<Boolean>> action) {
    CancellableFuture<Boolean> whole = new CancellableFuture<>();
    advance(all.iterator(), action, whole);
    return whole;
  }

  /** Holds one step at a time, and loops over completed ones so that the stack does not grow. */
  private static <T> void advance(
      Iterator<T> left,
      Function<? super T, CompletableFuture<Boolean>> action,
      CompletableFuture<Boolean> whole) {
    try {
      while (!whole.isDone() && left.hasNext()) {
        CompletableFuture<Boolean> step = action.apply(left.next());
        if (!step.isDone() || step.isCompletedExceptionally()) {
          Outcomes.of(
              step,
              (done, failure) -> {
                if (failure == null) {
                  advance(left, action, whole);
                } else {
                  whole.completeExceptionally(failure);
                }
              });
          return;
        }
      }
      whole.complete(true);
    } catch (RuntimeException | Error e) {
      whole.completeExceptionally(e);
    }
  }

  /**
   * The result of {@code next}, which is called when {@code source} has completed: with its result,
   * or with null if it has failed. Cancelling this does not cancel {@code source}.
   */
  public static <T, R> CancellableFuture<R> always(
      CompletableFuture<T> source, Function<@Nullable T, CompletableFuture<R>> next) {
    CancellableFuture<R> whole = new CancellableFuture<>();
    Outcomes.of(source, (response, failure) -> whole.followResultOf(() -> next.apply(response)));
    return whole;
  }

  public <R> CancellableFuture<R> map(Function<? super T, R> function) {
    CancellableFuture<R> mapped = new CancellableFuture<>();
    mapped.cancelWith(this);
    mapped.take(thenApply(function));
    return mapped;
  }

  /**
   * Chains {@code next} after this. If the chain was cancelled earlier, it is still called and then
   * cancelled immediately, so that it can undo this step.
   */
  public <R> CancellableFuture<R> then(Function<T, CompletableFuture<R>> next) {
    CancellableFuture<R> whole = new CancellableFuture<>();
    Outcomes.of(
        this,
        (response, failure) -> {
          if (failure != null) {
            whole.completeExceptionally(failure);
          } else {
            whole.followResultOf(() -> next.apply(response));
          }
        });
    return whole;
  }

  /** Maps a failure with {@code function}; a result passes through. */
  public CancellableFuture<T> mapFailure(UnaryOperator<Throwable> function) {
    CancellableFuture<T> mapped = new CancellableFuture<>();
    mapped.cancelWith(this);
    mapped.take(
        exceptionallyCompose(failure -> CompletableFuture.failedFuture(function.apply(failure))));
    return mapped;
  }

  private void followResultOf(Supplier<CompletableFuture<T>> step) {
    try {
      follow(step.get());
    } catch (RuntimeException e) {
      completeExceptionally(e);
    }
  }

  private void follow(CompletableFuture<T> source) {
    cancelWith(source);
    take(source);
  }

  private void take(CompletableFuture<T> source) {
    Outcomes.of(
        source,
        (response, failure) -> {
          if (failure != null) {
            completeExceptionally(failure);
          } else {
            complete(response);
          }
        });
  }

  /** Cancels {@code source}, too, when this is cancelled. */
  public void cancelWith(CompletableFuture<?> source) {
    Outcomes.of(
        this,
        (response, failure) -> {
          if (isCancelled()) {
            source.cancel(false);
          }
        });
  }
}
