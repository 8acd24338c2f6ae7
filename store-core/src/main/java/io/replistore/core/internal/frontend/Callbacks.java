package io.replistore.core.internal.frontend;

import io.replistore.api.Result;
import io.replistore.api.error.OverloadedException;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.value.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Completes futures on designated threads, so that their dependent stages run there. If the
 * application's callbacks fall too far behind, its further requests are rejected.
 */
public final class Callbacks implements Executor {
  /** How many completed futures may wait for a thread before requests are rejected. */
  static final int WAITING_MAX = 50_000;

  private final Executor threads;
  private final int waitingMax;
  private final AtomicInteger waiting = new AtomicInteger();

  private Callbacks(Executor threads, int waitingMax) {
    this.threads = threads;
    this.waitingMax = waitingMax;
  }

  public static Callbacks ofApplication(Executor threads) {
    return new Callbacks(threads, WAITING_MAX);
  }

  /**
   * Uses the application's {@code threads}, falling back to {@code own} if they fail to take a
   * task.
   */
  public static Callbacks ofApplication(Executor threads, Executor own) {
    return ofApplication(task -> {
      try {
        threads.execute(task);
      } catch (Throwable e) { // whatever the reason, because the request has its result
        own.execute(task);
      }
    });
  }

  /**
   * Never rejects: the requests include lease renewals, and are bounded by the number of sessions.
   */
  public static Callbacks ofLibrary(Executor threads) {
    return new Callbacks(threads, Integer.MAX_VALUE);
  }

  /**
   * Sends {@code request} and applies {@code function} to its response. The function and all
   * dependent stages of the returned future run on these threads, even after a failure, and never
   * on the apply thread.
   */
  public <T, R> CompletableFuture<R> after(
      Supplier<CompletableFuture<T>> request, Function<? super T, R> function) {
    return isOverloaded()
        ? CompletableFuture.failedFuture(overload())
        : BlockingCalls.later(request.get(), function, this);
  }

  /** Throws if {@link #after} would reject a request now. */
  public void admit() {
    if (isOverloaded()) {
      throw overload();
    }
  }

  private boolean isOverloaded() {
    return waiting.get() >= waitingMax;
  }

  private OverloadedException overload() {
    return new OverloadedException("callbacksMax", waitingMax);
  }

  /** Like {@link #after}, with the result of a write or its rejection. */
  public <T extends Result> CompletableFuture<T> afterWrite(
      Supplier<CompletableFuture<Outcome>> write, Class<T> type) {
    return after(write, outcome -> BlockingCalls.result(outcome, type));
  }

  /**
   * Like {@link #after}, for a response that must be consumed while {@code function} runs. The
   * function passes the response to its second argument, which runs all dependent stages registered
   * so far.
   */
  public <T, R> CompletableFuture<R> afterUsing(
      Supplier<CompletableFuture<T>> request, BiConsumer<? super T, Consumer<R>> function) {
    CompletableFuture<R> response = new CompletableFuture<>();
    var _ =
        after(
                request,
                value -> {
                  if (!response.isDone()) {
                    function.accept(value, response::complete);
                  }
                  return true;
                })
            .whenComplete((done, failure) -> {
              if (failure != null) {
                response.completeExceptionally(failure);
              }
            });
    return response;
  }

  /**
   * Runs {@code task} on one of the threads, or on the caller's if the store has shut them down.
   */
  @Override
  public void execute(Runnable task) {
    waiting.incrementAndGet();
    Tasks.executeOrRun(
        threads,
        () -> {
          waiting.decrementAndGet();
          task.run();
        });
  }
}
