package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.GetResult;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Blocks the caller until keys change, using a watch instead of polling. */
public final class EventWait {
  /** The result of a wait. */
  public enum End {
    /** The event happened. */
    HAPPENED,
    /** The deadline passed first. */
    TIME_OVER,
    /** The history was compacted, so the event may have happened. */
    MISSED,
    /** The wait was cancelled. */
    STOPPED
  }

  private final CompletableFuture<End> end = new CompletableFuture<>();

  /**
   * Waits until {@code isWanted} holds for a key, even if only briefly. Returns false on timeout.
   *
   * @param isWanted called first on the caller's thread, then on a watcher's thread
   */
  public static boolean awaitKey(
      RecipeStore store, Bytes key, Predicate<Optional<KeyValue>> isWanted, Deadline deadline) {
    GetResult seen = check(store, key, deadline);
    while (!isWanted.test(seen.find())) {
      End end =
          new EventWait()
              .await(
                  store.watch(),
                  KeyRange.single(key),
                  seen.revision().next(),
                  events -> events.stream().map(EventWait::after).anyMatch(isWanted),
                  deadline);
      if (end == End.TIME_OVER) {
        BlockingWaits.checkLeader(store);
      }
      if (end != End.MISSED) {
        return end == End.HAPPENED;
      }
      GetResult now = check(store, key, deadline);
      if (wasAbsent(seen, now) && isWanted.test(Optional.empty())) {
        return true;
      }
      seen = now;
    }
    return true;
  }

  private static GetResult check(RecipeStore store, Bytes key, Deadline deadline) {
    return store.kv().get(key, o -> o.timeout(BlockingWaits.requestTimeout(deadline, store)));
  }

  /** Whether the key was created after {@code seen}, which means it was absent at some point. */
  private static boolean wasAbsent(GetResult seen, GetResult now) {
    return now.find().stream().anyMatch(key -> key.createRevision().isAfter(seen.revision()));
  }

  private static Optional<KeyValue> after(Event event) {
    return event.type() == Event.Type.PUT ? Optional.of(event.keyValue()) : Optional.empty();
  }

  /** Cancels the wait. May be called from any thread at any time. */
  public void stop() {
    end.complete(End.STOPPED);
  }

  /**
   * Waits, once, for changes that {@code matches} accepts. All changes of one revision come in one
   * call, in order, from {@code from} on.
   *
   * @param matches called on the thread of the watcher, one call at a time
   * @throws UnavailableException if the thread is interrupted
   * @throws StoreClosedException if the store is closed
   */
  public End await(
      Watches watches,
      KeyRange range,
      Revision from,
      Predicate<List<Event>> matches,
      Deadline deadline) {
    Ticker.Timer timer = deadline.whenOver(() -> end.complete(End.TIME_OVER));
    try (Watcher watcher = watches.watch(range, o -> o.from(from), new Handler(matches))) {
      return BlockingWaits.result(end);
    } finally {
      timer.cancel();
    }
  }

  /**
   * The first event of {@code key} after {@code since} that {@code matches} accepts, if it is
   * found.
   */
  public static Optional<Event> firstEvent(
      RecipeStore store, Bytes key, Revision since, Predicate<Event> matches, Deadline deadline) {
    AtomicReference<@Nullable Event> first = new AtomicReference<>();
    Predicate<List<Event>> findsIt =
        events -> {
          events.stream().filter(matches).findFirst().ifPresent(first::set);
          return first.get() != null;
        };
    new EventWait().await(store.watch(), KeyRange.single(key), since.next(), findsIt, deadline);
    return Optional.ofNullable(first.get());
  }

  private final class Handler implements WatchHandler {
    private final Predicate<List<Event>> matches;

    Handler(Predicate<List<Event>> matches) {
      this.matches = matches;
    }

    @Override
    public void onEvents(WatchSignal.Events signal) {
      try {
        if (!end.isDone() && matches.test(signal.events())) {
          end.complete(End.HAPPENED);
        }
      } catch (RuntimeException e) {
        end.completeExceptionally(e); // fail the waiting caller, not the watcher
      }
    }

    @Override
    public void onCompacted(WatchSignal.Compacted signal) {
      end.complete(End.MISSED);
    }

    @Override
    public void onClosed(WatchSignal.Closed signal) {
      Throwable cause = signal.cause();
      end.completeExceptionally(cause == null ? new StoreClosedException() : cause);
    }
  }
}
