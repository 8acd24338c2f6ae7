package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.time.RequestTimings;
import io.replistore.core.internal.common.util.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates the futures that recipes return to the application. Recipes run on threads of the
 * library, which the application's dependent actions must not block.
 *
 * @param threads the store's callback threads
 * @param admission throws if too many completed futures wait for those threads
 * @param dispatcher runs the library's own tasks
 * @param isRemote whether the store is a client. A serializable read then waits for the network
 *     too.
 * @param timings measures the requests of the store
 */
public record AsyncCalls(
    Executor threads,
    Runnable admission,
    Dispatcher dispatcher,
    boolean isRemote,
    RequestTimings timings) {
  /**
   * Whether the store has no threads. Its clock may be manual, so a call must not wait for a timer.
   */
  public boolean isInline() {
    return dispatcher.isInline();
  }

  /** Starts {@code call}, unless the callback threads are overloaded. Never throws. */
  public <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    deliver(admit(call), Function.identity(), result);
    return result;
  }

  /** The future of {@code call}, or a failed one if it throws or is not admitted. */
  public <T> CompletableFuture<T> admit(Supplier<CompletableFuture<T>> call) {
    return Futures.of(() -> {
      admission.run();
      return call.get();
    });
  }

  /**
   * Measures {@code call} as one transaction of the calling thread. It must send its requests as
   * {@linkplain #step steps}: on a thread of the library, each would start a trace of its own.
   */
  public <T> CompletableFuture<T> asOneTxn(Supplier<CompletableFuture<T>> call) {
    return timings.measureLater(Operation.TXN, call);
  }

  /**
   * Sends requests for a call that is measured as a whole. The requests of listeners still count.
   */
  public <T> T step(Supplier<T> requests) {
    return dispatcher.atomically(() -> timings.unmeasured(requests));
  }

  /** Completes {@code result} from {@code source}; {@code last} runs on the callback thread too. */
  public <S, T> void deliver(
      CompletableFuture<S> source, Function<S, T> last, CompletableFuture<T> result) {
    var _ =
        source.handleAsync((value, failure) -> complete(source.thenApply(last), result), threads);
  }

  private static <T> boolean complete(CompletableFuture<T> done, CompletableFuture<T> result) {
    try {
      return result.complete(done.join());
    } catch (RuntimeException e) {
      Throwable cause = Futures.cause(e);
      // Several callers may share one failure.
      return result.completeExceptionally(
          cause instanceof StoreException shared ? shared.copy() : cause);
    }
  }
}
