package io.replistore.core.recipes.config;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.core.recipes.config.HistoryWriter.Observation;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.RecipeContext;
import io.replistore.core.threads.CoalescingTask;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the changes that one view observes, in the background. The history is no part of a
 * change's transaction, so it affects neither its limits nor the permissions that it needs.
 */
final class HistoryRecorder {
  /** Each holds two snapshots. Further changes are merged into the last one. */
  private static final int PENDING_MAX = 8;

  /** After a burst of this many observations, one is written per {@link #INTERVAL_NANOS}. */
  private static final int BURST = 60;

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final HistoryWriter writer;
  private final RecipeContext context;
  private final Runnable onChange;
  private final Consumer<StoreException> onFailure;
  private final CoalescingTask turn;
  private final Backoff backoff = new Backoff();

  @GuardedBy("this")
  private final Deque<Observation> pending = new ArrayDeque<>();

  @GuardedBy("this")
  private final NavigableMap<Revision, Authorship> authors = new TreeMap<>();

  @GuardedBy("this")
  private StoredValues last;

  @GuardedBy("this")
  private long epoch;

  /** When the writes so far would have ended at one per interval. */
  @GuardedBy("this")
  private long pacedNanos;

  @GuardedBy("this")
  private Ticker.@Nullable Timer pause;

  @GuardedBy("this")
  private boolean isLive;

  @GuardedBy("this")
  private boolean isWriting;

  @GuardedBy("this")
  private boolean isClosed;

  HistoryRecorder(
      HistoryWriter writer,
      StoredValues local,
      RecipeContext context,
      Runnable onChange,
      Consumer<StoreException> onFailure) {
    this.writer = writer;
    this.context = context;
    this.onChange = onChange;
    this.onFailure = onFailure;
    this.last = local;
    this.epoch = context.epoch().getAsLong();
    this.pacedNanos = context.ticker().nanos();
    this.turn = new CoalescingTask(context.own(), this::writeNext);
  }

  /** Notes a state of the configuration, unless a later one is known. */
  void observe(StoredValues now) {
    synchronized (this) {
      if (hasNewEpoch() || last.revision().equals(Revision.ZERO)) {
        last = now;
      }
      if (now.revision().isBefore(last.revision())
          || (isLive && now.revision().equals(last.revision()))) {
        return;
      }
      // What a view finds when it opens may have been written at any time.
      Authorship seen =
          isLive ? new Authorship(context.ticker().epochMillis(), "", "") : Authorship.UNKNOWN;
      if (!isLive || new Observation(last, now, seen).isChange()) {
        StoredValues before = pending.size() < PENDING_MAX ? last : pending.removeLast().before();
        pending.add(new Observation(before, now, seen));
      }
      last = now;
      isLive = true;
    }
    turn.signal();
  }

  /** Forgets what a repair has discarded. */
  @GuardedBy("this")
  private boolean hasNewEpoch() {
    long now = context.epoch().getAsLong();
    if (now == epoch) {
      return false;
    }
    epoch = now;
    pending.clear();
    authors.clear();
    last = StoredValues.NONE;
    isLive = false;
    return true;
  }

  /** Names the author of a write. Another instance may already have recorded it without one. */
  void attribute(Revision revision, String instance, String user) {
    synchronized (this) {
      authors.put(revision, Authorship.of(context.ticker().epochMillis(), instance, user));
      if (authors.size() > HistoryHead.VERSIONS_MAX) {
        authors.pollFirstEntry();
      }
      if (pending.isEmpty() && !last.revision().isBefore(revision)) {
        pending.add(new Observation(last, last, Authorship.UNKNOWN));
      }
    }
    turn.signal();
  }

  private void writeNext() {
    Observation next;
    Map<Revision, Authorship> known;
    synchronized (this) {
      if (isWriting || pause != null || hasNewEpoch() || pending.isEmpty()) {
        return;
      }
      isWriting = true;
      next = pending.remove();
      known = Map.copyOf(authors);
    }
    CompletableFuture<?> unused =
        Futures.of(() -> writer.write(next, known))
            .whenComplete(
                (isDone, failure) -> {
                  if (failure == null) {
                    written(next, isDone);
                  } else {
                    failed(next, RequestFailures.asStoreException(failure));
                  }
                  turn.signal();
                });
  }

  private void written(Observation change, boolean isDone) {
    synchronized (this) {
      isWriting = false;
      backoff.reset();
      if (!isDone) {
        repeat(change);
        return;
      }
      pace();
    }
    if (change.isChange()) {
      onChange.run();
    }
  }

  private void failed(Observation change, StoreException failure) {
    synchronized (this) {
      isWriting = false;
      if (RequestFailures.isRetryable(failure) && !isClosed) {
        repeat(change);
        pause = context.ticker().schedule(backoff.next(), this::resume);
      } else {
        pace();
      }
    }
    if (!RequestFailures.isFinal(failure)
        && !RequestFailures.isUnreached(failure)
        && change.isChange()) {
      onFailure.accept(failure);
    }
  }

  @GuardedBy("this")
  private void repeat(Observation change) {
    if (!change
        .after()
        .revision()
        .isAfter(last.revision())) { // otherwise a repair has discarded it
      pending.addFirst(change);
    }
  }

  @GuardedBy("this")
  private void pace() {
    long now = context.ticker().nanos();
    long ahead = Math.max(0, pacedNanos - now) + INTERVAL_NANOS;
    pacedNanos = now + ahead;
    if (ahead > BURST * INTERVAL_NANOS && !isClosed) {
      pause = context.ticker().schedule(Duration.ofNanos(INTERVAL_NANOS), this::resume);
    }
  }

  private void resume() {
    synchronized (this) {
      pause = null;
    }
    turn.signal();
  }

  /** Tries what is pending once more, including an own change that the view has not seen yet. */
  void close() {
    Revision unseen;
    synchronized (this) {
      unseen = isClosed ? null : authors.higherKey(last.revision());
      isClosed = true;
      if (pause != null) {
        pause.cancel();
      }
    }
    if (unseen != null) {
      CompletableFuture<?> unused =
          Futures.of(() -> writer.valuesAt(unseen)).thenAccept(this::observe);
    }
    resume();
  }
}
