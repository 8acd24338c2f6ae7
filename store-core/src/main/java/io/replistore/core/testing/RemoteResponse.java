package io.replistore.core.testing;

import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.util.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A response that a member would have to wait for. A complete future ignores the interrupt of a
 * thread that waits for it; this one and its dependent stages do not.
 */
final class RemoteResponse<T> extends CompletableFuture<T> {
  private final Dispatcher dispatcher;

  private RemoteResponse(Dispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  /** Completes as {@code response} does. */
  static <T> CompletableFuture<T> of(CompletableFuture<T> response, Dispatcher dispatcher) {
    RemoteResponse<T> remote = new RemoteResponse<>(dispatcher);
    var _ =
        response.whenComplete((value, failure) -> {
          if (failure == null) {
            remote.complete(value);
          } else {
            remote.completeExceptionally(Futures.cause(failure));
          }
        });
    return remote;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new RemoteResponse<>(dispatcher);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    checkInterrupt();
    dispatcher.beforeWait(this);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    checkInterrupt();
    dispatcher.beforeWait(this);
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    dispatcher.beforeWait(this);
    return super.join();
  }

  private static void checkInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
