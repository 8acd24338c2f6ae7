package io.replistore.core.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.Event;
import java.util.List;
import java.util.concurrent.locks.Lock;

/**
 * Delivers a commit whose events do not fit on the heap. They are read from the history in parts,
 * and the hub's lock is held only while a part is offered. Apply thread only.
 */
final class LargeCommit {
  private static final int PART_EVENTS_MAX = 256;

  private final EventHistory history;
  private final Lock lock;
  private final WatcherRegistry registry;

  /** Delivers to the watchers in {@code registry}, which is guarded by {@code lock}. */
  LargeCommit(EventHistory history, Lock lock, WatcherRegistry registry) {
    this.history = history;
    this.lock = lock;
    this.registry = registry;
  }

  /** Delivers the events after the head, up to {@code revision}. */
  void deliver(long revision) {
    if (begin(revision)) {
      for (long from = registry.head() + 1; from <= revision; ) {
        EventHistory.Page page =
            history.read(KeyRange.all(), from, EventFilter.ALL, PART_EVENTS_MAX);
        List<Event> events = page.events();
        for (int i = 0; i < events.size(); i += PART_EVENTS_MAX) {
          int end = Math.min(i + PART_EVENTS_MAX, events.size());
          offer(List.copyOf(events.subList(i, end)));
        }
        from = page.next();
      }
    }
    lock.lock();
    try {
      registry.endParts();
    } finally {
      lock.unlock();
    }
  }

  private boolean begin(long revision) {
    lock.lock();
    try {
      return registry.beginParts(revision);
    } finally {
      lock.unlock();
    }
  }

  private void offer(List<Event> part) {
    lock.lock();
    try {
      registry.offerPart(part);
    } finally {
      lock.unlock();
    }
  }
}
