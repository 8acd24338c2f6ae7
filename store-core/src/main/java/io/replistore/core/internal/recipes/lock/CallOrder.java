package io.replistore.core.internal.recipes.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the asynchronous calls for one lock or semaphore in the order in which they were made. What
 * they need first, such as the session, becomes ready in any order. Requests can also overtake each
 * other, on a client and on a follower, so a call waits for the responses to earlier ones, unless
 * it could hold together with them. Entering is then never slower than being served. No lock is
 * held while anything else is called.
 */
record CallOrder(SessionSource sessions, CallOrder.Lines lines) {
  /** The share of a call that excludes all others. */
  static final long WHOLE = 1L << 31;

  /** The share of a reader, and of an attempt, which never waits in the queue. */
  static final long SLIGHT = 1;

  /**
   * @param share how much of the lock or semaphore it asks for
   * @param placed completes when no later call can overtake it
   */
  private record Call(
      long share,
      CompletableFuture<?> ready,
      CompletableFuture<Boolean> turn,
      CompletableFuture<?> placed) {}

  /** The calls from the first that is not placed yet, and whether a thread is sending one. */
  private static final class Line {
    final Deque<Call> sent = new ArrayDeque<>();
    final Deque<Call> waiting = new ArrayDeque<>();
    long sentShare;
    boolean isSending;

    /** Removes the first waiting call if it is due. */
    @Nullable Call next() {
      while (!sent.isEmpty() && sent.element().placed().isDone()) {
        sentShare -= sent.remove().share();
      }
      Call first = waiting.peek();
      if (first == null || !first.ready().isDone() || sentShare + first.share() > WHOLE) {
        return null;
      }
      sent.add(waiting.remove());
      sentShare += first.share();
      return first;
    }
  }

  /** The lines of a store that are not empty. */
  static final class Lines {
    /** The key is no record, because the JDK retains a class of the last record that it hashed. */
    @GuardedBy("this")
    private final Map<Map.Entry<RecipeStore, String>, Line> all = new HashMap<>();

    private synchronized void add(Map.Entry<RecipeStore, String> key, Call call) {
      all.computeIfAbsent(key, absent -> new Line()).waiting.add(call);
    }

    /** A loop, because thousands of calls that resume each other would overflow the stack. */
    private void advance(Map.Entry<RecipeStore, String> key) {
      for (Call next = next(key, false); next != null; next = next(key, true)) {
        next.turn().complete(true);
      }
    }

    private synchronized @Nullable Call next(Map.Entry<RecipeStore, String> key, boolean hasSent) {
      Line line = all.get(key);
      if (line == null || (line.isSending && !hasSent)) {
        return null;
      }
      Call due = line.next();
      line.isSending = due != null;
      if (line.sent.isEmpty() && line.waiting.isEmpty()) {
        all.remove(key);
      }
      return due;
    }
  }

  static CallOrder of(SessionSource sessions) {
    return new CallOrder(sessions, sessions.registry().common(Lines.class, Lines::new));
  }

  /**
   * Calls {@code send} when {@code ready} has succeeded and all earlier calls for {@code name} are
   * placed, have failed, or leave room for {@code share}. A stalled call with a longer timeout is
   * overtaken after {@code deadline}.
   */
  <S, R> CompletableFuture<R> inTurn(
      String name,
      long share,
      CompletableFuture<S> ready,
      Deadline deadline,
      Function<S, CompletableFuture<R>> send) {
    Map.Entry<RecipeStore, String> key = Map.entry(sessions.store(), name);

    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    CompletableFuture<R> sent = turn.thenCompose(due -> ready).thenCompose(send);

    lines.add(key, new Call(share, ready, turn, sent));
    var _ = sent.whenComplete((value, failure) -> lines.advance(key));
    var _ =
        ready.whenComplete((value, failure) -> {
          lines.advance(key);
          if (failure != null) {
            turn.complete(true);
          } else if (!turn.isDone()) {
            overtakeAfter(deadline, turn);
          }
        });
    return sent;
  }

  private void overtakeAfter(Deadline deadline, CompletableFuture<Boolean> turn) {
    Ticker.Timer timer =
        sessions
            .context()
            .ticker()
            .schedule(
                BlockingWaits.requestTimeout(deadline, sessions.store()),
                () -> turn.complete(true));
    var _ = turn.thenRun(timer::cancel);
  }
}
