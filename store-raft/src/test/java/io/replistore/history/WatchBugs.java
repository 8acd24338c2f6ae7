package io.replistore.history;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.ForwardingEndpoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Stores that deliver wrong signals to their watchers. */
final class WatchBugs {
  private static final int EVERY = 4;

  private WatchBugs() {}

  /** What a watcher receives instead of a signal. */
  private interface Wrong {
    List<WatchSignal> instead(WatchSignal signal, int number);
  }

  private static UnaryOperator<Endpoint> bug(Wrong wrong) {
    return target ->
        new ForwardingEndpoint(target) {
          @Override
          public Watching watch(KeyRange range, WatchOptions options, WatchListener listener) {
            AtomicInteger number = new AtomicInteger();
            return target.watch(
                range,
                options,
                signal ->
                    wrong.instead(signal, number.incrementAndGet()).forEach(listener::onSignal));
          }
        };
  }

  private static UnaryOperator<Endpoint> options(UnaryOperator<WatchOptions> wrong) {
    return target ->
        new ForwardingEndpoint(target) {
          @Override
          public Watching watch(KeyRange range, WatchOptions options, WatchListener listener) {
            return target.watch(range, wrong.apply(options), listener);
          }
        };
  }

  private static UnaryOperator<Endpoint> events(UnaryOperator<List<Event>> wrong) {
    return bug((signal, number) ->
        signal instanceof WatchSignal.Events events
            ? List.of(new WatchSignal.Events(wrong.apply(events.events()), events.revision()))
            : List.of(signal));
  }

  static UnaryOperator<Endpoint> dropsSignals() {
    return bug((signal, number) ->
        signal instanceof WatchSignal.Events && number % EVERY == 0 ? List.of() : List.of(signal));
  }

  static UnaryOperator<Endpoint> repeatsSignals() {
    return bug((signal, number) ->
        signal instanceof WatchSignal.Events && number % EVERY == 0
            ? List.of(signal, signal)
            : List.of(signal));
  }

  static UnaryOperator<Endpoint> dividesRevisions() {
    return bug((signal, number) -> {
      if (!(signal instanceof WatchSignal.Events events)) {
        return List.of(signal);
      }
      List<WatchSignal> parts = new ArrayList<>();
      events.events().forEach(e -> parts.add(events(List.of(e), e.revision())));
      return parts;
    });
  }

  private static WatchSignal events(List<Event> events, Revision revision) {
    return new WatchSignal.Events(events, revision);
  }

  static UnaryOperator<Endpoint> reversesEvents() {
    return events(events -> {
      List<Event> reversed = new ArrayList<>(events);
      Collections.reverse(reversed);
      return reversed;
    });
  }

  static UnaryOperator<Endpoint> promisesProgress() {
    return bug((signal, number) -> {
      if (signal instanceof WatchSignal.Events events && number % EVERY == 0) {
        return List.of(new WatchSignal.Progress(events.revision()), signal);
      }
      return List.of(signal);
    });
  }

  static UnaryOperator<Endpoint> reportsWrongPrevious() {
    return events(events ->
        events.stream()
            .map(e ->
                e.previous() == Event.Previous.PRESENT
                    ? new Event(e.type(), e.keyValue(), e.previous(), e.keyValue())
                    : e)
            .toList());
  }

  static UnaryOperator<Endpoint> ignoresFilters() {
    return options(
        o -> new WatchOptions(o.start(), true, true, o.previous(), o.progressInterval()));
  }

  static UnaryOperator<Endpoint> beginsEarly() {
    return options(o ->
        o.start().map(start -> o.from(Revision.of(Math.max(1, start.value() - EVERY)))).orElse(o));
  }

  static UnaryOperator<Endpoint> beginsLate() {
    return options(
        o -> o.start().map(start -> o.from(Revision.of(start.value() + EVERY))).orElse(o));
  }

  static UnaryOperator<Endpoint> isCompactedAtOnce() {
    return bug((signal, number) ->
        number == EVERY && signal instanceof WatchSignal.Events events
            ? List.of(new WatchSignal.Compacted(events.revision(), events.revision().next()))
            : List.of(signal));
  }

  static UnaryOperator<Endpoint> fallsSilent() {
    return bug((signal, number) -> number > EVERY ? List.of() : List.of(signal));
  }
}
