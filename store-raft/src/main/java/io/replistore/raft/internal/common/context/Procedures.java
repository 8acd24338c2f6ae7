package io.replistore.raft.internal.common.context;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs rare procedures of the control plane as blocking code. A procedure waits only through this
 * class, and never while it holds a lock, so that it follows the member's clock and {@link
 * PauseGate}. After {@link #close}, every wait throws {@link StoreClosedException}.
 */
public final class Procedures {
  private final Executor threads;
  private final Ticker ticker;
  private final PauseGate gate;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** The procedure that handles a request to the leader. */
  public interface Handler<T> {
    T handle(Deadline deadline) throws NotLeaderSignal;
  }

  public Procedures(Executor threads, Ticker ticker, PauseGate gate) {
    this.threads = threads;
    this.ticker = ticker;
    this.gate = gate;
  }

  /** Runs {@code procedure} as soon as a thread is available; never after {@link #close}. */
  public void start(Runnable procedure) {
    Tasks.executeOrRetry(threads, ticker, () -> runUntilClosed(procedure), () -> {});
  }

  private void runUntilClosed(Runnable procedure) {
    try {
      if (!isClosed()) {
        procedure.run();
      }
    } catch (StoreClosedException _) {
      // The regular end of a procedure that was waiting.
    }
  }

  /**
   * Handles a request, whose {@code timeout} includes its wait for a thread. A request that cannot
   * start fails with {@link NotLeaderSignal}, so that its sender retries. Any other failure could
   * end the request as not applied, although an earlier attempt has taken effect.
   */
  public <T> CompletableFuture<T> serve(Duration timeout, Handler<T> handler) {
    Deadline deadline = Deadline.after(timeout, ticker);
    CompletableFuture<T> response = new CompletableFuture<>();
    try {
      threads.execute(() -> respond(handler, deadline, response));
    } catch (RejectedExecutionException _) {
      response.completeExceptionally(new NotLeaderSignal());
    }
    return response;
  }

  private <T> void respond(Handler<T> handler, Deadline deadline, CompletableFuture<T> response) {
    try {
      if (isClosed() || deadline.isOver()) {
        throw new NotLeaderSignal();
      }
      response.complete(handler.handle(deadline));
    } catch (StoreClosedException e) {
      // The sender's store may be open, and the next leader may finish the request.
      response.completeExceptionally(new IndeterminateException("the leader has stopped", e));
    } catch (NotLeaderSignal | RuntimeException | Error e) {
      response.completeExceptionally(e);
    }
  }

  /** Waits for a {@code future} that has its own timeout, and joins it. */
  public <T> T await(CompletableFuture<T> future) {
    block(CompletableFuture.anyOf(future, closed));
    return future.join();
  }

  /** Waits for a {@code future} that has its own timeout, and returns whether it has succeeded. */
  public boolean succeeds(CompletableFuture<?> future) {
    return await(future.handle((_, failure) -> failure == null));
  }

  /** Waits for {@code event}, and returns false if the deadline comes first. */
  public boolean await(CompletableFuture<?> event, Deadline deadline) {
    block(firstOf(event, deadline));
    return event.isDone();
  }

  public void sleep(Duration time) {
    await(new CompletableFuture<>(), Deadline.after(time, ticker));
  }

  /** Completes with {@code event}, at the deadline, or on {@link #close}. Does not block. */
  public CompletableFuture<?> firstOf(CompletableFuture<?> event, Deadline deadline) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    Ticker.Timer timer = deadline.whenOver(() -> due.complete(null));
    return CompletableFuture.anyOf(event, due, closed).whenComplete((_, _) -> timer.cancel());
  }

  private void block(CompletableFuture<?> end) {
    end.exceptionally(_ -> null).join();
    gate.pass();
    if (isClosed()) {
      throw new StoreClosedException();
    }
  }

  public boolean isClosed() {
    return closed.isDone();
  }

  public void close() {
    closed.complete(null);
  }
}
