package io.replistore.history;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import java.util.List;

/**
 * A watch, and what its listener received.
 *
 * @param before the revision of the member just before the watch was registered
 * @param after the revision of the member just after that
 * @param open whether it was open when the run ended
 */
public record WatchRecord(
    String id,
    Operation.Incarnation incarnation,
    KeyRange range,
    WatchOptions options,
    long before,
    long after,
    List<Delivery> deliveries,
    boolean open) {

  /** A signal, and when it arrived. */
  public record Delivery(long time, WatchSignal signal) {}

  public WatchRecord {
    deliveries = List.copyOf(deliveries);
  }

  public WatchRecord with(List<Delivery> changed) {
    return new WatchRecord(id, incarnation, range, options, before, after, changed, open);
  }

  /** Whether it delivers all events, from the beginning or from its resume point. */
  public boolean isWhole() {
    return range.equals(KeyRange.all())
        && options.puts()
        && options.deletes()
        && options.previous()
        && options.start().isPresent();
  }

  /** The start revision of a watch that resumes this one. */
  public Revision next() {
    long covered = firstRequired() - 1;
    for (Delivery delivery : deliveries) {
      if (delivery.signal() instanceof WatchSignal.Events events) {
        covered = Math.max(covered, events.revision().value());
      } else if (delivery.signal() instanceof WatchSignal.Progress progress) {
        covered = Math.max(covered, progress.revision().value());
      }
    }
    return Revision.of(covered + 1);
  }

  boolean wants(Event event) {
    return range.contains(event.key())
        && (event.type() == Event.Type.PUT ? options.puts() : options.deletes());
  }

  /** Nothing below this revision may be delivered. */
  long firstAllowed() {
    return options.start().map(revision -> revision.value()).orElse(before + 1);
  }

  /** Everything from this revision on must be delivered. */
  long firstRequired() {
    return options.start().map(revision -> revision.value()).orElse(after + 1);
  }

  /** Whether its start revision did not exist yet. */
  boolean isOfFuture() {
    return options.start().isPresent() && firstAllowed() > after + 1;
  }
}
