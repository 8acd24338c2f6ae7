package io.replistore.core.internal.store.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.StoredList;
import io.replistore.api.watch.Event;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A memory budget for the history pages that running listeners hold. Each watcher reads its own
 * page, and a thread blocked by a listener is replaced, so hundreds of slow listeners would
 * otherwise exhaust the heap. A watcher that finds the budget used up reads later, when another
 * listener has returned.
 */
final class CatchUpBudget {
  /** The reservation for a page of unknown size: 1 MiB, unless a single revision is larger. */
  static final long UNREAD_BYTES = 1 << 20;

  private final long bytesMax;

  // This object is locked before a watcher.
  @GuardedBy("this")
  private final Set<HubWatcher> waiting = new LinkedHashSet<>();

  @GuardedBy("this")
  private long taken;

  CatchUpBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Reserves budget for a page. Returns false if there is not enough. */
  synchronized boolean take() {
    if (!hasSpace()) {
      return false;
    }
    taken += UNREAD_BYTES;
    return true;
  }

  /** A single page is always allowed. */
  @GuardedBy("this")
  private boolean hasSpace() {
    return taken == 0 || taken + UNREAD_BYTES <= bytesMax;
  }

  /** Schedules another turn for {@code watcher}, whose turn has ended, once budget is available. */
  void await(HubWatcher watcher) {
    synchronized (this) {
      if (!hasSpace()) {
        waiting.add(watcher);
        return;
      }
    }
    watcher.runTask();
  }

  /**
   * Changes a page's reservation from {@code before} to {@code now} bytes; 0 releases the
   * reservation.
   */
  void resize(long before, long now) {
    List<HubWatcher> next = new ArrayList<>();
    synchronized (this) {
      taken += now - before;
      // Wake all if nothing is reserved: if the woken watchers need no page, no later release would
      // wake the rest.
      long free = taken == 0 ? Long.MAX_VALUE : (bytesMax - taken) / UNREAD_BYTES;
      for (Iterator<HubWatcher> all = waiting.iterator(); all.hasNext() && next.size() < free; ) {
        HubWatcher watcher = all.next();
        all.remove();
        if (watcher.needsPage()) { // otherwise the next waiter takes its place
          next.add(watcher);
        }
      }
    }
    next.forEach(HubWatcher::runTask);
  }

  static long bytes(List<Event> events) {
    return events instanceof StoredList
        ? UNREAD_BYTES // the piece that the list caches
        : events.stream().mapToLong(Backlog::bytes).sum();
  }
}
