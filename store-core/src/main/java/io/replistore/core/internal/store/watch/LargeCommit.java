package io.replistore.core.internal.store.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.Event;
import java.util.List;

/**
 * Delivers a commit whose events do not fit on the heap. The events are read from the history in
 * parts, and the hub's lock is held only while a part is offered. Apply thread only.
 *
 * @param lock guards {@code registry}
 */
record LargeCommit(EventHistory history, HubLock lock, WatcherRegistry registry) {
  private static final int PART_EVENTS_MAX = 256;

  /** Delivers the events after the head, up to {@code revision}. */
  void deliver(long revision) {
    if (begin(revision)) {
      EventHistory.Reader reader = history.reader(KeyRange.all(), EventFilter.ALL);
      for (long from = registry.head() + 1; from <= revision; ) {
        EventHistory.Page page = reader.read(from, PART_EVENTS_MAX);
        List<Event> events = page.events();
        for (int i = 0; i < events.size(); i += PART_EVENTS_MAX) {
          int end = Math.min(i + PART_EVENTS_MAX, events.size());
          List<Event> part = List.copyOf(events.subList(i, end));
          lock.runAsStore(() -> registry.offerPart(part));
        }
        from = page.next();
      }
    }
    lock.runAsStore(registry::endParts);
  }

  private boolean begin(long revision) {
    lock.ofStore().lock();
    try {
      return registry.beginParts(revision);
    } finally {
      lock.ofStore().unlock();
    }
  }
}
