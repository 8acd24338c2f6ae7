package io.replistore.core.internal.store.watch;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.Event.Previous;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory event history. It creates events for puts and deletes, serves them in pages, and
 * retains compacted events for a checker. Thread-safe.
 */
final class FakeEventHistory implements EventHistory {
  private static final long NONE = -1;

  private final ReentrantLock lock = new ReentrantLock();
  // All fields below are guarded by lock.
  private final NavigableMap<Long, List<Event>> log = new TreeMap<>();
  private final Map<Bytes, KeyValue> state = new HashMap<>();
  private long current = 1;
  private long compactRevision;
  private int scanMax = 16;
  private int reads;
  private @Nullable RuntimeException failure;
  private Runnable afterRead = () -> {};
  private long notifiedNext = NONE;

  /** One change; a null {@code value} is a delete. */
  record Change(String key, @Nullable String value) {}

  static Change put(String key, String value) {
    return new Change(key, value);
  }

  static Change delete(String key) {
    return new Change(key, null);
  }

  /** Makes one revision of {@code changes} and returns its events, which carry previous entries. */
  List<Event> append(Change... changes) {
    lock.lock();
    try {
      current++;
      List<Event> events = new ArrayList<>();
      for (Change change : changes) {
        events.add(apply(change));
      }
      log.put(current, List.copyOf(events));
      return List.copyOf(events);
    } finally {
      lock.unlock();
    }
  }

  private Event apply(Change change) {
    Bytes key = Bytes.utf8(change.key());
    KeyValue before = state.get(key);
    KeyValue after =
        change.value() == null ? tombstone(key) : entry(key, Bytes.utf8(change.value()), before);
    if (change.value() == null) {
      state.remove(key);
    } else {
      state.put(key, after);
    }
    return new Event(
        change.value() == null ? Event.Type.DELETE : Event.Type.PUT,
        after,
        before == null ? Previous.ABSENT : Previous.PRESENT,
        before);
  }

  private KeyValue tombstone(Bytes key) {
    return new KeyValue(key, Bytes.empty(), Revision.ZERO, Revision.of(current), 0, LeaseId.NONE);
  }

  private KeyValue entry(Bytes key, Bytes value, @Nullable KeyValue before) {
    Revision now = Revision.of(current);
    Revision created = before == null ? now : before.createRevision();
    long version = before == null ? 1 : before.version() + 1;
    return new KeyValue(key, value, created, now, version, LeaseId.NONE);
  }

  /** Makes everything below {@code revision} unreadable. */
  void compact(long revision) {
    lock.lock();
    try {
      compactRevision = Math.max(compactRevision, revision);
    } finally {
      lock.unlock();
    }
  }

  /** The number of changes that a page scans. */
  void scanMax(int changes) {
    lock.lock();
    try {
      scanMax = changes;
    } finally {
      lock.unlock();
    }
  }

  /** Makes every read fail; null resets this. */
  void failWith(@Nullable RuntimeException exception) {
    lock.lock();
    try {
      failure = exception;
    } finally {
      lock.unlock();
    }
  }

  /** Runs {@code hook} at the end of every read, on its thread, without a lock. */
  void afterRead(Runnable hook) {
    lock.lock();
    try {
      afterRead = hook;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Makes the next call of {@link #currentRevision} return {@code revision}, as if the calling
   * thread had been paused.
   */
  void notifyNext(long revision) {
    lock.lock();
    try {
      notifiedNext = revision;
    } finally {
      lock.unlock();
    }
  }

  int reads() {
    lock.lock();
    try {
      return reads;
    } finally {
      lock.unlock();
    }
  }

  long compactRevision() {
    lock.lock();
    try {
      return compactRevision;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long currentRevision() {
    lock.lock();
    try {
      long reported = notifiedNext == NONE ? current : notifiedNext;
      notifiedNext = NONE;
      return reported;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Reader reader(KeyRange range, EventFilter filter) {
    return (from, eventsMax) -> read(range, from, filter, eventsMax);
  }

  private Page read(KeyRange range, long from, EventFilter filter, int eventsMax) {
    try {
      return readLocked(range, from, filter, eventsMax);
    } finally {
      hook().run();
    }
  }

  private Page readLocked(KeyRange range, long from, EventFilter filter, int eventsMax) {
    lock.lock();
    try {
      reads++;
      if (failure != null) {
        throw failure;
      }
      if (from < compactRevision) {
        throw new CompactedException(Revision.of(from), Revision.of(compactRevision));
      }
      return page(range, from, filter, eventsMax);
    } finally {
      lock.unlock();
    }
  }

  private Runnable hook() {
    lock.lock();
    try {
      return afterRead;
    } finally {
      lock.unlock();
    }
  }

  private Page page(KeyRange range, long from, EventFilter filter, int eventsMax) {
    List<Event> events = new ArrayList<>();
    int scanned = 0;
    for (Map.Entry<Long, List<Event>> revision : log.tailMap(from, true).entrySet()) {
      for (Event event : revision.getValue()) {
        scanned++;
        if (range.contains(event.key()) && filter.accepts(event)) {
          events.add(filter.previous() ? withPrevious(event) : EventFilter.withoutPrevious(event));
        }
      }
      if (scanned >= scanMax || events.size() >= eventsMax) {
        return new Page(events, revision.getKey() + 1);
      }
    }
    return new Page(events, Math.max(from, current + 1));
  }

  private Event withPrevious(Event event) {
    boolean lost =
        event.previous() == Previous.PRESENT && event.revision().value() - 1 < compactRevision;
    return lost ? new Event(event.type(), event.keyValue(), Previous.COMPACTED, null) : event;
  }

  /** The events from {@code from} to {@code to}, both inclusive, even if compacted. */
  List<Event> everything(KeyRange range, long from, long to) {
    lock.lock();
    try {
      if (from > to) {
        return List.of();
      }
      return log.subMap(from, true, to, true).values().stream()
          .flatMap(List::stream)
          .filter(event -> range.contains(event.key()))
          .toList();
    } finally {
      lock.unlock();
    }
  }
}
