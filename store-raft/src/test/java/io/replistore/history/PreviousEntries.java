package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.watch.Event;
import java.util.HashMap;
import java.util.Map;

/** The previous entry of each changed key. */
final class PreviousEntries implements RevisionVisitor {
  private final Map<Long, Map<Bytes, KeyValue>> entries = new HashMap<>();

  @Override
  public void beforeChange(Change change, State before) {
    Map<Bytes, KeyValue> previous = new HashMap<>();
    for (Event event : change.events()) {
      previous.put(event.key(), before.get(event.key()));
    }
    entries.put(change.revision(), previous);
  }

  /** The entry before an event, or null. */
  KeyValue before(Event event) {
    return entries.getOrDefault(event.revision().value(), Map.of()).get(event.key());
  }
}
