package io.replistore.gateway.translate;

import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Completion callbacks for futures. */
public final class Outcomes {
  private static final Log log = Slf4jLog.of(Outcomes.class);

  private Outcomes() {}

  /**
   * The result of {@code future}, visible only after {@code action} has run. Cancelling it cancels
   * {@code future}.
   */
  public static <T> CompletableFuture<T> after(
      CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> action) {
    CompletableFuture<T> seen =
        new CompletableFuture<>() {
          @Override
          public boolean cancel(boolean interrupts) {
            return future.cancel(interrupts) && super.cancel(interrupts);
          }
        };
    of(
        future,
        (response, failure) -> {
          try {
            action.accept(response, failure);
          } finally {
            if (failure == null) {
              seen.complete(response);
            } else {
              seen.completeExceptionally(failure);
            }
          }
        });
    return seen;
  }

  /**
   * Calls {@code action} with the result or failure of {@code future}. An exception from the action
   * is logged, because it would otherwise be lost.
   */
  public static <T> void of(
      CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> action) {
    CompletableFuture<T> _ =
        future.whenComplete((response, failure) -> {
          try {
            action.accept(response, failure);
          } catch (RuntimeException | Error e) {
            log.error("cannot handle a response", e);
          }
        });
  }
}
