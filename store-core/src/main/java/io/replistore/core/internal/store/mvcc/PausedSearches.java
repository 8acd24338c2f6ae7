package io.replistore.core.internal.store.mvcc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each watcher's {@link ChangeSearch} between two pages, because a large range takes longer
 * than one page may. Any number of watchers catch up at once, so the oldest searches are dropped
 * beyond a limit, and their watchers search again. Thread-safe.
 */
final class PausedSearches {
  private final long bytesMax;

  /** The oldest first. */
  @GuardedBy("this")
  private final SequencedMap<EventReader, ChangeSearch> searches = new LinkedHashMap<>();

  @GuardedBy("this")
  private long bytes;

  PausedSearches(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Removes and returns the search of {@code reader}; null if there is none. */
  synchronized @Nullable ChangeSearch take(EventReader reader) {
    ChangeSearch search = searches.remove(reader);
    if (search != null) {
      bytes -= search.bytes();
    }
    return search;
  }

  /** Keeps {@code search} after a {@link #take}. A single search is always allowed. */
  synchronized void put(EventReader reader, ChangeSearch search) {
    bytes += search.bytes();
    while (bytes > bytesMax && !searches.isEmpty()) {
      bytes -= searches.pollFirstEntry().getValue().bytes();
    }
    searches.put(reader, search);
  }
}
