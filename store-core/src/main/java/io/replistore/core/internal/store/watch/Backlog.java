package io.replistore.core.internal.store.watch;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.api.watch.WatchSignal.Progress;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queue of undelivered signals for one watcher, bounded by event count and bytes. When a limit
 * is reached, the watcher becomes unsynced and reads the events from the history instead. Guarded
 * by the watcher's lock.
 */
final class Backlog {
  static final long BYTES_MAX = 8 << 20;
  private static final long NONE = -1;

  private final ArrayDeque<WatchSignal> signals = new ArrayDeque<>(2);
  private final int eventsMax;
  private int eventsCount;
  private long bytes;

  /**
   * The lowest and the highest revision for which progress was requested. If only the highest were
   * kept, a watcher with frequent requests might never get a response.
   */
  private long lowestRequest = NONE;

  private long highestRequest = NONE;

  Backlog(int eventsMax) {
    this.eventsMax = eventsMax;
  }

  /**
   * Adds {@code events}; returns false if a limit would be exceeded. If nothing is waiting, the
   * events are always added: they are already in memory, so reading them again later would save
   * nothing.
   */
  boolean offer(Events events) {
    int added = events.events().size();
    long addedBytes = bytes(events);
    boolean full = eventsCount + added > eventsMax || bytes + addedBytes > BYTES_MAX;
    if (eventsCount > 0 && full) {
      return false;
    }
    signals.addLast(events);
    eventsCount += added;
    bytes += addedBytes;
    return true;
  }

  /**
   * Adds a progress signal. The new signal replaces a progress signal at the end of the queue, so
   * progress signals need no limit.
   */
  void offerProgress(long revision) {
    if (signals.peekLast() instanceof Progress) {
      signals.removeLast();
    }
    signals.addLast(new Progress(Revision.of(revision)));
  }

  /**
   * Records a progress request, to be served once everything up to {@code revision} is delivered.
   */
  void requestProgress(long revision) {
    if (lowestRequest == NONE) {
      lowestRequest = revision;
    }
    highestRequest = Math.max(highestRequest, revision);
  }

  /**
   * Removes the requests that can be served now that everything up to {@code delivered} is
   * delivered. Returns true if there were any.
   */
  boolean takeRequests(long delivered) {
    if (lowestRequest == NONE || lowestRequest > delivered) {
      return false;
    }
    boolean all = highestRequest <= delivered;
    lowestRequest = all ? NONE : highestRequest;
    highestRequest = all ? NONE : highestRequest;
    return true;
  }

  @Nullable WatchSignal poll() {
    WatchSignal signal = signals.pollFirst();
    if (signal != null) {
      eventsCount -= signal.events().size();
      bytes -= bytes(signal);
    }
    return signal;
  }

  int eventsCount() {
    return eventsCount;
  }

  /** The revision of the first queued event; {@link Long#MAX_VALUE} if there is none. */
  long firstRevision() {
    for (WatchSignal signal : signals) {
      List<Event> events = signal.events();
      if (!events.isEmpty()) {
        return events.getFirst().revision().value();
      }
    }
    return Long.MAX_VALUE;
  }

  /** Drops all events. Queued progress signals are sent again once the events have been reread. */
  void abandon() {
    for (WatchSignal signal : signals) {
      if (signal instanceof Progress progress) {
        requestProgress(progress.revision().value());
      }
    }
    clear();
  }

  boolean isEmpty() {
    return signals.isEmpty();
  }

  void clear() {
    signals.clear();
    eventsCount = 0;
    bytes = 0;
  }

  private static long bytes(WatchSignal signal) {
    long bytes = 0;
    for (Event event : signal.events()) {
      bytes += bytes(event);
    }
    return bytes;
  }

  /** The size of the keys and values in {@code event}. */
  static long bytes(Event event) {
    return bytes(event.keyValue()) + bytes(event.previousKeyValue());
  }

  private static long bytes(@Nullable KeyValue entry) {
    return entry == null ? 0 : (long) entry.key().length() + entry.value().length();
  }
}
