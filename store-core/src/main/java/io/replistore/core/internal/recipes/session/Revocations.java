package io.replistore.core.internal.recipes.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Revokes the leases of sessions that have ended, and retries until the store responds. Expiry is
 * no substitute: leases do not age without a leader, and the next leader extends them.
 *
 * <p>After a failure, one request is sent per backoff, however many leases wait. Each response then
 * admits two requests, so that a recovering cluster is not flooded. Thread-safe.
 */
final class Revocations {
  private static final Log log = Slf4jLog.of(Revocations.class);

  /** How many requests may be in flight. */
  static final int IN_FLIGHT_MAX = 256;

  /** Short, because other instances wait for the keys of these leases. */
  static final Duration BACKOFF_MAX = Duration.ofMillis(400);

  private static final Duration BACKOFF_MIN = Duration.ofMillis(100);

  private final Ticker ticker;
  private final SessionJournal journal;
  private final CoalescingTask sender;
  private final Backoff backoff = newBackoff();

  @GuardedBy("this")
  private final Deque<Pending> waiting = new ArrayDeque<>();

  /** The revocations that wait for a safety margin. */
  @GuardedBy("this")
  private final Map<Pending, Ticker.Timer> delayed = new LinkedHashMap<>();

  @GuardedBy("this")
  private int inFlight;

  /** How many requests may be sent before the next response or backoff. */
  @GuardedBy("this")
  private int credit = IN_FLIGHT_MAX;

  @GuardedBy("this")
  private Ticker.@Nullable Timer pause;

  @GuardedBy("this")
  private boolean isClosed;

  private static final class Pending {
    final Revocation revocation;
    final CompletableFuture<Void> done = new CompletableFuture<>();

    Pending(Revocation revocation) {
      this.revocation = revocation;
    }
  }

  Revocations(RecipeContext context, SessionJournal journal) {
    this.ticker = context.ticker();
    this.journal = journal;
    this.sender = new CoalescingTask(context.own(), this::sendAdmitted);
  }

  /** The delays for a request that must follow the end of an outage within a second. */
  static Backoff newBackoff() {
    return new Backoff(BACKOFF_MIN, BACKOFF_MAX);
  }

  /** Begins a revocation. The future fails if the store rejects it permanently, or closes. */
  CompletableFuture<Void> add(Revocation revocation) {
    Pending pending = new Pending(revocation);
    enqueue(pending);
    return pending.done;
  }

  /** Begins a revocation once {@code margin} has passed, unless the store has closed by then. */
  void addAfter(Duration margin, Revocation revocation) {
    Pending pending = new Pending(revocation);
    if (margin.isZero()) {
      enqueue(pending);
      return;
    }
    synchronized (this) {
      if (!isClosed) {
        delayed.put(pending, ticker.schedule(margin, () -> enqueue(pending)));
      }
    }
  }

  private void enqueue(Pending pending) {
    boolean isAccepted;
    synchronized (this) {
      delayed.remove(pending);
      isAccepted = !isClosed && waiting.add(pending);
    }
    if (isAccepted) {
      sender.signal();
    } else {
      pending.done.completeExceptionally(new StoreClosedException());
    }
  }

  private void sendAdmitted() {
    takeAdmitted().forEach(this::send);
  }

  private synchronized List<Pending> takeAdmitted() {
    List<Pending> admitted = new ArrayList<>();
    while (credit > 0 && inFlight < IN_FLIGHT_MAX && !waiting.isEmpty()) {
      admitted.add(waiting.remove());
      credit--;
      inFlight++;
    }
    if (waiting.isEmpty()) {
      cancelPause();
    } else if (pause == null) {
      pause = ticker.schedule(backoff.next(), this::endPause);
    }
    return admitted;
  }

  private void endPause() {
    synchronized (this) {
      pause = null;
      credit = Math.max(credit, 1);
    }
    sender.signal();
  }

  private void send(Pending pending) {
    var _ =
        pending
            .revocation
            .send()
            .whenComplete((done, failure) ->
                onOutcome(pending, failure == null ? null : Futures.cause(failure)));
  }

  private void onOutcome(Pending pending, @Nullable Throwable failure) {
    boolean isRetried;
    synchronized (this) {
      inFlight--;
      isRetried = failure != null && RequestFailures.isRetryable(failure) && !isClosed;
      if (isRetried) {
        waiting.add(pending);
        credit = 0;
      } else {
        credit = Math.min(credit + 2, IN_FLIGHT_MAX);
        backoff.reset();
      }
    }
    if (!isRetried) {
      finish(pending, failure);
    }
    sender.signal();
  }

  private void finish(Pending pending, @Nullable Throwable failure) {
    if (failure == null) {
      journal.remove(pending.revocation.lease());
      pending.done.complete(null);
    } else {
      log.info(
          "cannot revoke the lease of an ended session; the lease will expire lease={} reason={}",
          pending.revocation.lease(),
          StoreException.describe(failure));
      pending.done.completeExceptionally(failure);
    }
  }

  @GuardedBy("this")
  private void cancelPause() {
    if (pause != null) {
      pause.cancel();
      pause = null;
    }
  }

  /** Cancels all timers. The leases that remain expire. */
  void close() {
    List<Pending> dropped;
    synchronized (this) {
      isClosed = true;
      cancelPause();
      delayed.values().forEach(Ticker.Timer::cancel);
      delayed.clear();
      dropped = List.copyOf(waiting);
      waiting.clear();
    }
    dropped.forEach(pending -> pending.done.completeExceptionally(new StoreClosedException()));
  }
}
