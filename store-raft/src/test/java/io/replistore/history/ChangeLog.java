package io.replistore.history;

import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All changes in revision order, as every watch of all keys must deliver them. */
final class ChangeLog {
  private final TreeMap<Long, Change> changes = new TreeMap<>();
  private final Map<Long, WatchRecord> sources = new HashMap<>();
  private final Map<Long, Long> seen = new HashMap<>();

  private final History.Origin origin;

  private ChangeLog(History.Origin origin) {
    this.origin = origin;
  }

  static ChangeLog of(History history, Report report) {
    ChangeLog log = new ChangeLog(history.origin());
    for (WatchRecord watch : history.watches()) {
      for (WatchRecord.Delivery delivery : watch.deliveries()) {
        byRevision(delivery.signal())
            .forEach((revision, events) -> log.add(watch, delivery, revision, events, report));
      }
    }
    log.checkDense(report);
    return log;
  }

  /** The events of a signal, grouped by revision, without previous entries. */
  static Map<Long, List<Event>> byRevision(WatchSignal signal) {
    Map<Long, List<Event>> parts = new LinkedHashMap<>();
    for (Event event : signal.events()) {
      parts
          .computeIfAbsent(event.revision().value(), r -> new ArrayList<>())
          .add(withoutPrevious(event));
    }
    return parts;
  }

  static Event withoutPrevious(Event event) {
    return new Event(event.type(), event.keyValue(), Event.Previous.NOT_REQUESTED, null);
  }

  private void add(
      WatchRecord watch,
      WatchRecord.Delivery delivery,
      long revision,
      List<Event> events,
      Report report) {
    seen.merge(revision, delivery.time(), Math::min);
    if (!watch.isWhole()) {
      return;
    }
    report.check(Check.H);
    Change known = changes.putIfAbsent(revision, new Change(revision, events, 0));
    if (known == null) {
      sources.put(revision, watch);
    } else if (!known.events().equals(events)) {
      report.violation(
          Check.H,
          revision,
          "one watch received " + Shown.of(known.events()) + ", another " + Shown.of(events),
          sources.get(revision),
          watch);
    }
  }

  private void checkDense(Report report) {
    for (long revision = origin.revision() + 1; revision <= newest(); revision++) {
      report.check(Check.K2);
      if (!changes.containsKey(revision)) {
        report.violation(Check.K2, revision, "no watch received it");
      }
    }
  }

  /** The state before the first change. */
  History.Origin origin() {
    return origin;
  }

  long newest() {
    return changes.isEmpty() ? origin.revision() : changes.lastKey();
  }

  /** The change at a revision, or null if no watcher received it. */
  Change at(long revision) {
    Change change = changes.get(revision);
    return change == null
        ? null
        : new Change(revision, change.events(), seen.getOrDefault(revision, Operation.NEVER));
  }

  /** The changes that match a watch, each reduced to its matching events. */
  TreeMap<Long, List<Event>> wantedBy(WatchRecord watch) {
    TreeMap<Long, List<Event>> wanted = new TreeMap<>();
    for (Change change : changes.tailMap(watch.firstAllowed(), true).values()) {
      List<Event> events = change.events().stream().filter(watch::wants).toList();
      if (!events.isEmpty()) {
        wanted.put(change.revision(), events);
      }
    }
    return wanted;
  }
}
