package io.replistore.core.internal.store.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.Event;
import java.util.List;

/**
 * Reads past changes for watchers that are catching up. This is the package's only dependency on
 * the store. Thread-safe.
 */
public interface EventHistory {
  /** The newest revision that can be read. */
  long currentRevision();

  /**
   * Returns a reader of the changes in {@code range}. It holds nothing that has to be closed.
   *
   * @param filter selects the events, and whether they carry the previous entry or the reason why
   *     that entry is missing; otherwise they have {@link Event.Previous#NOT_REQUESTED}
   */
  Reader reader(KeyRange range, EventFilter filter);

  /** Reads pages, and is fastest if each begins where the last one ended. Not thread-safe. */
  interface Reader {
    /**
     * Reads the changes from revision {@code from} on, in order. One call scans a bounded number of
     * changes, so a page may be empty although more changes follow. A page never ends inside a
     * revision.
     *
     * @param eventsMax a soft limit; a single revision may exceed it
     * @throws CompactedException if {@code from} is below the compact revision
     * @throws UnavailableException if the history is temporarily unreadable, for example during a
     *     snapshot install; the watcher retries shortly
     */
    Page read(long from, int eventsMax);
  }

  /**
   * A part of the history.
   *
   * @param events the changes in this page, in order of revision and then as the request made them;
   *     a {@link io.replistore.api.StoredList} if they are too many for the heap
   * @param next the revision where the next page begins; all earlier revisions were covered. Above
   *     the newest revision when the reader has caught up
   */
  record Page(List<Event> events, long next) {}
}
