package io.replistore.history;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.WatchRecord.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds an element of a history, and creates a copy of the history with that element changed. */
final class Histories {
  private final History history;
  private final Random random;

  Histories(History history, long seed) {
    this.history = history;
    this.random = new Random(seed);
  }

  History history() {
    return history;
  }

  <T> T oneOf(Stream<T> found) {
    List<T> all = found.toList();
    if (all.isEmpty()) {
      throw new NoSuchElementException("the history has no matching element");
    }
    return all.get(random.nextInt(all.size()));
  }

  // Operations.

  Stream<Operation> responded(Predicate<Request.Kv> which) {
    return history.operations().stream()
        .filter(Operation::isOk)
        .filter(each -> each.request() instanceof Request.Kv kv && which.test(kv));
  }

  <R extends Request> Stream<Operation> responded(Class<R> which) {
    return history.operations().stream()
        .filter(Operation::isOk)
        .filter(each -> which.isInstance(each.request()));
  }

  History replace(Operation old, Operation with) {
    return history.withOperations(
        history.operations().stream().map(each -> each.id() == old.id() ? with : each).toList());
  }

  History add(Operation operation) {
    List<Operation> operations = new ArrayList<>(history.operations());
    operations.add(operation);
    return history.withOperations(operations);
  }

  /** A copy of an operation with a new ID. */
  Operation copy(Operation operation, long call, long returned) {
    return new Operation(
        Long.MAX_VALUE - operation.id(),
        "copy",
        operation.workload(),
        operation.incarnation(),
        operation.request(),
        call,
        returned,
        operation.outcome());
  }

  /** A time after all operations. */
  long later() {
    return history.ends().get(0).time() + 1000;
  }

  // Watches.

  /** The watches of clients, excluding those that record the log. */
  Stream<WatchRecord> watches(Predicate<WatchRecord> which) {
    return history.watches().stream().filter(each -> !each.isWhole()).filter(which);
  }

  History replace(WatchRecord old, List<Delivery> with) {
    return replace(old, old.with(with));
  }

  History replace(WatchRecord old, WatchRecord with) {
    return history.withWatches(
        history.watches().stream().map(each -> each == old ? with : each).toList());
  }

  /** The deliveries with one replaced by others. */
  static List<Delivery> replace(List<Delivery> deliveries, int index, WatchSignal... with) {
    List<Delivery> changed = new ArrayList<>(deliveries);
    Delivery old = changed.remove(index);
    for (int i = 0; i < with.length; i++) {
      changed.add(index + i, new Delivery(old.time(), with[i]));
    }
    return changed;
  }

  static boolean hasEvents(List<Delivery> deliveries, int index) {
    return index < deliveries.size()
        && deliveries.get(index).signal() instanceof WatchSignal.Events;
  }

  static WatchSignal.Events events(List<Delivery> deliveries, int index) {
    return (WatchSignal.Events) deliveries.get(index).signal();
  }

  /** A signal of the same revision. */
  static WatchSignal.Events signal(List<Event> events, Revision revision) {
    return new WatchSignal.Events(events, revision);
  }

  /**
   * Replaces the events of a revision in all watches; removes the revision if there are no events.
   */
  History withEvents(long revision, UnaryOperator<List<Event>> change) {
    return mapSignals(events ->
        events.stream().anyMatch(event -> event.revision().value() == revision)
            ? changed(events, revision, change)
            : events);
  }

  private static List<Event> changed(
      List<Event> events, long revision, UnaryOperator<List<Event>> change) {
    List<Event> before = new ArrayList<>();
    List<Event> at = new ArrayList<>();
    List<Event> after = new ArrayList<>();
    for (Event event : events) {
      long own = event.revision().value();
      (own < revision ? before : own == revision ? at : after).add(event);
    }
    before.addAll(change.apply(at));
    before.addAll(after);
    return before;
  }

  private History mapSignals(Function<List<Event>, List<Event>> change) {
    List<WatchRecord> watches = new ArrayList<>();
    for (WatchRecord watch : history.watches()) {
      List<Delivery> deliveries = new ArrayList<>();
      for (Delivery delivery : watch.deliveries()) {
        if (!(delivery.signal() instanceof WatchSignal.Events signal)) {
          deliveries.add(delivery);
          continue;
        }
        List<Event> events = change.apply(signal.events());
        if (!events.isEmpty()) {
          deliveries.add(
              new Delivery(delivery.time(), new WatchSignal.Events(events, signal.revision())));
        }
      }
      watches.add(watch.with(deliveries));
    }
    return history.withWatches(watches);
  }
}
