package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The entries after a revision. */
final class State {
  private final TreeMap<Bytes, KeyValue> entries = new TreeMap<>();

  State(List<KeyValue> origin) {
    origin.forEach(entry -> entries.put(entry.key(), entry));
  }

  void apply(Event event) {
    if (event.type() == Event.Type.PUT) {
      entries.put(event.key(), event.keyValue());
    } else {
      entries.remove(event.key());
    }
  }

  /** The entry of a key, or null. */
  KeyValue get(Bytes key) {
    return entries.get(key);
  }

  NavigableMap<Bytes, KeyValue> range(KeyRange range) {
    if (range.isEmpty()) {
      return new TreeMap<>();
    }
    return range.endExclusive() == null
        ? entries.tailMap(range.start(), true)
        : entries.subMap(range.start(), true, range.endExclusive(), false);
  }

  List<KeyValue> all() {
    return List.copyOf(entries.values());
  }

  /** The keys that are attached to a lease, in order. */
  List<Bytes> keysOn(LeaseId lease) {
    return entries.values().stream()
        .filter(entry -> entry.lease().equals(lease))
        .map(KeyValue::key)
        .toList();
  }
}
