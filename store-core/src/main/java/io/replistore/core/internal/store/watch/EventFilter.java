package io.replistore.core.internal.store.watch;

import io.replistore.api.watch.Event;
import io.replistore.api.watch.Event.Previous;
import io.replistore.api.watch.WatchOptions;

/**
 * Selects the events that a watcher receives from its range, and their form.
 *
 * @param puts whether the watcher receives puts
 * @param deletes whether the watcher receives deletes
 * @param previous whether events include the previous entry
 */
public record EventFilter(boolean puts, boolean deletes, boolean previous) {
  /** The number of distinct filters. */
  static final int COUNT = 8;

  /** All events, without previous entries. */
  static final EventFilter ALL = new EventFilter(true, true, false);

  static EventFilter of(WatchOptions options) {
    return new EventFilter(options.puts(), options.deletes(), options.previous());
  }

  /** A number in [0, {@link #COUNT}) that is the same for equal filters. */
  int index() {
    return (puts ? 1 : 0) | (deletes ? 2 : 0) | (previous ? 4 : 0);
  }

  boolean accepts(Event event) {
    return event.type() == Event.Type.PUT ? puts : deletes;
  }

  /** Strips the previous entry, for a watcher that did not request previous entries. */
  static Event withoutPrevious(Event event) {
    return event.previous() == Previous.NOT_REQUESTED
        ? event
        : new Event(event.type(), event.keyValue(), Previous.NOT_REQUESTED, null);
  }
}
