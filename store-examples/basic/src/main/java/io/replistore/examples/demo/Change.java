package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import java.util.List;

/**
 * A write that was made, or an event that a watcher received.
 *
 * @param type put or delete
 * @param key which key
 * @param revision the revision of the change
 */
record Change(Event.Type type, Bytes key, Revision revision) {
  static Change put(Bytes key, Revision revision) {
    return new Change(Event.Type.PUT, key, revision);
  }

  static List<Change> of(List<Event> events) {
    return events.stream()
        .map(event -> new Change(event.type(), event.key(), event.revision()))
        .toList();
  }
}
