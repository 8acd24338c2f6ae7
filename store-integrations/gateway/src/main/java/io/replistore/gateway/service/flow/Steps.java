package io.replistore.gateway.service.flow;

import io.replistore.gateway.translate.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A future that propagates cancellation to the future it waits for, unlike those of the JDK. */
public final class Steps<T> extends CompletableFuture<T> {
  private Steps() {}

  public static <T> Steps<T> of(CompletableFuture<T> source) {
    Steps<T> steps = new Steps<>();
    steps.follow(source);
    return steps;
  }

  /** Applies {@code action} sequentially, as there may be many items. Cancelling stops it. */
  public static <T> Steps<Boolean> each(
      Iterable<T> all, Function<? super T, CompletableFuture<Boolean>> action) {
    Steps<Boolean> whole = new Steps<>();
    CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);
    for (T one : all) {
      last =
          last.thenCompose(
              done ->
                  whole.isDone() ? CompletableFuture.completedFuture(false) : action.apply(one));
    }
    whole.follow(last);
    return whole;
  }

  /**
   * The result of {@code next}, which is called when {@code source} has completed: with its result,
   * or with null if it has failed. Cancelling this does not cancel {@code source}.
   */
  public static <T, R> Steps<R> always(
      CompletableFuture<T> source, Function<@Nullable T, CompletableFuture<R>> next) {
    Steps<R> whole = new Steps<>();
    Outcomes.of(source, (answer, failure) -> whole.followResultOf(() -> next.apply(answer)));
    return whole;
  }

  /** Maps the result. */
  public <R> Steps<R> map(Function<? super T, R> function) {
    Steps<R> mapped = new Steps<>();
    mapped.cancelWith(this);
    mapped.take(thenApply(function));
    return mapped;
  }

  /**
   * Chains {@code next} after this. If the chain was cancelled earlier, it is still called and then
   * cancelled immediately, so that it can undo this step.
   */
  public <R> Steps<R> then(Function<T, CompletableFuture<R>> next) {
    Steps<R> whole = new Steps<>();
    Outcomes.of(
        this,
        (answer, failure) -> {
          if (failure != null) {
            whole.completeExceptionally(failure);
          } else {
            whole.followResultOf(() -> next.apply(answer));
          }
        });
    return whole;
  }

  /** Maps a failure with {@code function}; a result passes through. */
  public Steps<T> mapFailure(UnaryOperator<Throwable> function) {
    Steps<T> mapped = new Steps<>();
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
        (answer, failure) -> {
          if (failure != null) {
            completeExceptionally(failure);
          } else {
            complete(answer);
          }
        });
  }

  /** Cancels {@code source}, too, when this is cancelled. */
  public void cancelWith(CompletableFuture<?> source) {
    Outcomes.of(
        this,
        (answer, failure) -> {
          if (isCancelled()) {
            source.cancel(false);
          }
        });
  }
}
