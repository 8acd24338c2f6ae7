package io.replistore.api.watch;

import io.replistore.api.Revision;
import io.replistore.api.StoredList;
import io.replistore.api.error.StoreException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message to the listener of a watcher. {@link Compacted} and {@link Closed} are the end of the
 * watch; no signal follows them.
 *
 * <p>The compiler checks that a {@code switch} handles all kinds of signals. {@link WatchHandler}
 * has a method for each kind.
 */
public sealed interface WatchSignal {
  /** Returns the changes in this signal, in order; empty unless it is {@link Events}. */
  default List<Event> events() {
    return List.of();
  }

  /**
   * Keys have changed. The events are in the order of their revisions, and within a revision in the
   * order in which the request made the changes. All events of a revision are in the same signal.
   *
   * @param events the changes; never empty. If a revision is too large for memory, they are a
   *     {@link StoredList}
   * @param revision the latest revision that this signal covers
   */
  record Events(List<Event> events, Revision revision) implements WatchSignal {
    /** Stores an unmodifiable copy of {@code events}, unless it is a {@link StoredList}. */
    public Events {
      events = events instanceof StoredList ? events : List.copyOf(events);
    }

    /** Returns the start revision for a new watch that resumes without gaps or duplicates. */
    public Revision resumeFrom() {
      return revision.next();
    }
  }

  /**
   * A progress notification: all events up to a revision have been delivered.
   *
   * @param revision that revision, inclusive
   */
  record Progress(Revision revision) implements WatchSignal {
    /** Returns the start revision for a new watch that resumes without gaps or duplicates. */
    public Revision resumeFrom() {
      return revision.next();
    }
  }

  /**
   * The history that the watcher still needed was compacted, so it has missed changes and ends.
   * Read the range again, and watch it from the next revision on, as {@link
   * Watches#snapshotAndWatch} does. A member that has replaced its damaged data also sends this.
   *
   * @param requested the revision that the watcher needed next
   * @param compactRevision the oldest revision that can still be read
   */
  record Compacted(Revision requested, Revision compactRevision) implements WatchSignal {}

  /**
   * The watcher has ended.
   *
   * @param cause null if the watcher or the store was closed; otherwise the reason, such as an
   *     exception of the listener
   */
  record Closed(@Nullable Throwable cause) implements WatchSignal {
    /** Returns whether the application has ended the watch, by closing the watcher or the store. */
    public boolean isOrderly() {
      return cause == null;
    }

    /** Returns the cause if it is a {@link StoreException}, otherwise null. */
    public @Nullable StoreException storeException() {
      return cause instanceof StoreException exception ? exception : null;
    }
  }
}
