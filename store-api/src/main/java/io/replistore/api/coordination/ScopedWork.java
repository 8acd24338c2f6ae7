package io.replistore.api.coordination;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs asynchronous work between an acquisition and its release. */
final class ScopedWork {
  private ScopedWork() {}

  /** The result is no stage of this chain, so completing it early cannot skip the release. */
  static <H, T extends @Nullable Object> CompletableFuture<T> run(
      CompletableFuture<H> request,
      Function<? super H, ? extends CompletionStage<T>> work,
      Function<H, CompletableFuture<Void>> release) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ =
        request.whenComplete((held, failure) -> {
          if (failure != null) {
            result.completeExceptionally(failure);
            return;
          }
          CompletableFuture<T> done = result.isDone() ? result : start(work, held);
          var _ =
              done.handle((value, failed) -> held)
                  .thenCompose(release)
                  .thenCompose(released -> done)
                  .whenComplete((value, failed) -> complete(result, value, failed));
        });
    var _ = result.whenComplete((value, failure) -> request.cancel(false));
    return result;
  }

  private static <H, T extends @Nullable Object> CompletableFuture<T> start(
      Function<? super H, ? extends CompletionStage<T>> work, H held) {
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      var _ =
          Objects.requireNonNull(work.apply(held), "the work returned null instead of a stage")
              .whenComplete((value, failure) -> complete(done, value, failure));
    } catch (Throwable e) {
      done.completeExceptionally(e);
    }
    return done;
  }

  private static <T extends @Nullable Object> void complete(
      CompletableFuture<T> future, T value, @Nullable Throwable failure) {
    if (failure == null) {
      future.complete(value);
    } else {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
      future.completeExceptionally(cause == null ? failure : cause);
    }
  }
}
