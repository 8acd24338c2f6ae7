package io.replistore.core.internal.recipes.number;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.error.ContendedException;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Pauses;
import io.replistore.core.internal.recipes.number.NumberCell.Outcome;
import io.replistore.core.internal.recipes.number.NumberCell.Seen;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The pending additions of this process to one counter, latch or sequence, which are combined into
 * one write at a time. Responses drive it, so a caller's interrupt affects no other caller. It
 * exists only while additions are pending. No lock is held while anything else is called.
 */
final class Additions {
  static final int WAITING_MAX = 50_000;

  /** There is one contender per process, so conflicts are retried without backoff. */
  private static final int ATTEMPTS_MAX = 1_000;

  /** After this many writes of a counter, the writer pauses so that other members get a turn. */
  private static final int WRITES_PER_PAUSE = 16;

  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  private final NumberCell cell;
  private final RecipeContext context;
  private final Pauses pauses;
  private final Consumer<Additions> onEnd;

  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Deque<Addition> waiting = new ArrayDeque<>();

  @GuardedBy("lock")
  private boolean isStarted;

  @GuardedBy("lock")
  private boolean ended;

  /** Whether the last request has failed. */
  @GuardedBy("lock")
  private boolean isFailing;

  /** The revision of the previous write; negative if there was none. Used by one step at a time. */
  private long lastWritten = -1;

  /** The busy counters of a store. Scopes with the same keys are equal. */
  private static final class All {
    /** The key is no record, because the JDK retains a class of the last record that it hashed. */
    private final Map<Map.Entry<RecipeStore, Bytes>, Additions> counters =
        new ConcurrentHashMap<>();
  }

  /** One caller's addition. */
  static final class Addition {
    final CompletableFuture<CounterValue> result = new CompletableFuture<>();
    private final long delta;
    private final boolean stopsAtZero;
    private int conflicts;

    /** The counter's value after it, in the write that is in flight. */
    private long sum;

    /** Whether it arrived before the latest request, so that its response is fresh enough. */
    private boolean isCovered;

    /** Whether its blocked caller has waited for the request timeout. */
    private boolean isOverdue;

    Addition(long delta) {
      this(delta, false);
    }

    private Addition(long delta, boolean stopsAtZero) {
      this.delta = delta;
      this.stopsAtZero = stopsAtZero;
    }

    /** Subtracts 1 from a positive number, and only reads any other. */
    static Addition countDown() {
      return new Addition(-1, true);
    }

    private boolean changes(long number) {
      return stopsAtZero ? number > 0 : delta != 0;
    }
  }

  private Additions(NumberCell cell, SessionSource sessions, Consumer<Additions> onEnd) {
    this.cell = cell;
    this.context = sessions.context();
    this.pauses = sessions.registry().pauses();
    this.onEnd = onEnd;
  }

  /** Enqueues {@code addition} for {@code cell}, and returns the queue that it has joined. */
  static Additions submit(SessionSource sessions, NumberCell cell, Addition addition) {
    var counters = sessions.registry().common(All.class, All::new).counters;
    var key = Map.entry(sessions.store(), cell.key());
    while (true) {
      Additions additions =
          counters.computeIfAbsent(
              key, absent -> new Additions(cell, sessions, idle -> counters.remove(key, idle)));
      if (additions.offer(addition)) {
        return additions;
      }
      counters.remove(key, additions);
    }
  }

  /** Submits {@code addition}, and blocks for its result. */
  static CounterValue apply(SessionSource sessions, NumberCell cell, Addition addition) {
    if (Thread.currentThread().isInterrupted()) {
      throw new UnavailableException("the thread is interrupted; nothing was added");
    }
    if (sessions.context().async().dispatcher().holdsUpFailover()) {
      throw BlockingWaits.noLeader(sessions.store());
    }
    return sessions
        .context()
        .async()
        .timings()
        .measure(Operation.TXN, () -> submit(sessions, cell, addition).await(addition));
  }

  /** False if this has ended. */
  private boolean offer(Addition addition) {
    boolean isFirst;
    synchronized (lock) {
      if (ended) {
        return false;
      }
      if (waiting.size() >= WAITING_MAX) {
        throw new OverloadedException("counterAdditionsMax", WAITING_MAX);
      }
      waiting.add(addition);
      isFirst = !isStarted;
      isStarted = true;
    }
    // As one step, because a listener that ran in the middle of it could wait for its end.
    return !isFirst
        || context
            .async()
            .dispatcher()
            .atomically(() -> {
              read();
              return true;
            });
  }

  /** Blocks for the result. An interrupt withdraws the addition, unless it is being written. */
  CounterValue await(Addition addition) {
    try {
      return awaitResult(addition);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      synchronized (lock) {
        addition.conflicts = ATTEMPTS_MAX; // it is not retried after the write in flight
        if (waiting.remove(addition)) {
          throw new UnavailableException("interrupted while waiting; nothing was added", e);
        }
      }
      throw new IndeterminateException("interrupted while waiting for the outcome", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ArithmeticException overflow) {
        throw new ArithmeticException(overflow.getMessage());
      }
      throw Rethrown.here(RequestFailures.asStoreException(e));
    }
  }

  /** In an outage, a caller must not wait for another caller's request and then for its own. */
  private CounterValue awaitResult(Addition addition)
      throws InterruptedException, ExecutionException {
    context.async().dispatcher().beforeWait(addition.result);
    try {
      return addition.result.get(context.requestTimeout().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      synchronized (lock) {
        addition.isOverdue = true;
      }
      rejectOverdue();
      return addition.result.get();
    }
  }

  private void rejectOverdue() {
    List<Addition> overdue;
    synchronized (lock) {
      if (!isFailing) {
        return;
      }
      overdue = waiting.stream().filter(one -> one.isOverdue).toList();
      waiting.removeIf(one -> one.isOverdue);
    }
    overdue.forEach(one ->
        one.result.completeExceptionally(new DeadlineExceededException(context.requestTimeout())));
  }

  /** Reads the counter for the waiting additions, or ends if there are none. */
  private void read() {
    boolean isIdle;
    synchronized (lock) {
      waiting.forEach(addition -> addition.isCovered = true);
      isIdle = waiting.isEmpty();
      ended = isIdle;
    }
    if (isIdle) {
      onEnd.accept(this);
      return;
    }
    var _ =
        context
            .async()
            .step(cell::readAsync)
            .whenComplete((seen, failure) -> {
              if (failure == null) {
                write(seen);
              } else {
                fail(takeCovered(), failure);
              }
            });
  }

  private List<Addition> takeCovered() {
    synchronized (lock) {
      List<Addition> covered = waiting.stream().filter(addition -> addition.isCovered).toList();
      waiting.removeIf(addition -> addition.isCovered);
      return covered;
    }
  }

  private void write(Seen seen) {
    List<Runnable> news = new ArrayList<>();
    List<Addition> batch = takeBatch(seen, news);
    news.forEach(Runnable::run);
    if (batch.isEmpty()) {
      next(this::read);
      return;
    }
    long sentNanos = context.ticker().nanos();
    var _ =
        cell.replaceAsync(seen, batch.getLast().sum, context)
            .whenComplete((outcome, failure) -> {
              if (failure != null) {
                fail(batch, failure);
              } else if (outcome.done()) {
                batch.forEach(
                    one -> one.result.complete(new CounterValue(one.sum, outcome.revision())));
                resume(seen, outcome, context.ticker().nanos() - sentNanos);
              } else {
                retry(batch, outcome.now().orElseThrow());
              }
            });
  }

  /**
   * Removes the additions for the next write. They have one sign, so that no value occurs twice at
   * a revision and compare-and-set notices every change.
   *
   * @param news receives the completions of additions that need no write
   */
  private List<Addition> takeBatch(Seen seen, List<Runnable> news) {
    List<Addition> batch = new ArrayList<>();
    long sum = seen.number();
    synchronized (lock) {
      isFailing = false;
      for (int left = waiting.size(); left > 0; left--) {
        Addition one = waiting.remove();
        boolean isRead = !one.changes(seen.number()) && (seen.exists() || one.stopsAtZero);
        boolean fits = !overflows(sum, one.delta) && (sum > 0 || !one.stopsAtZero);
        boolean hasSign = batch.isEmpty() || (one.delta < 0) == (batch.getFirst().delta < 0);
        if (one.isCovered && isRead) {
          news.add(() -> one.result.complete(new CounterValue(seen.number(), seen.revision())));
        } else if (one.isCovered && overflows(seen.number(), one.delta)) {
          news.add(() -> one.result.completeExceptionally(overflow(seen.number(), one.delta)));
        } else if (!isRead && hasSign && fits) {
          sum += one.delta;
          one.sum = sum;
          batch.add(one);
        } else {
          waiting.add(one);
        }
        one.isCovered = true;
      }
    }
    return batch;
  }

  private static boolean overflows(long value, long delta) {
    return delta > 0 ? value > Long.MAX_VALUE - delta : value < Long.MIN_VALUE - delta;
  }

  private static ArithmeticException overflow(long value, long delta) {
    return new ArithmeticException(
        "long overflow: cannot add " + delta + " to " + value + "; the counter is unchanged");
  }

  private void retry(List<Addition> batch, Seen now) {
    List<Addition> exhausted = new ArrayList<>();
    synchronized (lock) {
      for (int i = batch.size() - 1; i >= 0; i--) {
        Addition one = batch.get(i);
        if (++one.conflicts < ATTEMPTS_MAX) {
          waiting.addFirst(one);
        } else {
          exhausted.add(one);
        }
      }
    }
    exhausted.forEach(one ->
        one.result.completeExceptionally(new ContendedException(cell.recipe(), ATTEMPTS_MAX)));
    next(() -> write(now));
  }

  private void fail(List<Addition> additions, Throwable failure) {
    additions.forEach(one -> one.result.completeExceptionally(failure));
    synchronized (lock) {
      isFailing = true;
    }
    rejectOverdue();
    next(this::read);
  }

  /**
   * Continues after a write. The member that wrote last, or that is closest to the leader, would
   * win every race, so it pauses for about two round trips if another member is active. A member
   * that always loses leaves no trace, so it also pauses at regular intervals.
   */
  private void resume(Seen seen, Outcome written, long tookNanos) {
    boolean isShared = lastWritten >= 0 && seen.revision().value() != lastWritten;
    lastWritten = written.revision().value();
    boolean isDue = seen.entry().filter(key -> key.version() % WRITES_PER_PAUSE == 0).isPresent();
    if (context.async().isInline() || !(isShared || isDue)) {
      next(this::read);
      return;
    }
    long pauseNanos = Math.min(2 * tookNanos, PAUSE_NANOS_MAX);
    pauses.after(Duration.ofNanos(pauseNanos), () -> next(this::read));
  }

  /** Runs {@code step} as a new task, so that immediate responses do not grow the stack. */
  private void next(Runnable step) {
    Tasks.executeOrRun(context.own(), step);
  }
}
