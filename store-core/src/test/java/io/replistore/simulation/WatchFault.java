package io.replistore.simulation;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.api.watch.WatchSignal.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** A hub that sends incorrect signals. */
final class WatchFault {
  private WatchFault() {}

  /** Passes each signal through {@code fault}. */
  static Sabotage signalling(Function<WatchSignal, List<WatchSignal>> fault) {
    return new Sabotage() {
      @Override
      WatchListener watchListener(WatchListener listener) {
        return signal -> fault.apply(signal).forEach(listener::onSignal);
      }
    };
  }

  static Sabotage twice() {
    return signalling(
        signal -> signal instanceof Events ? List.of(signal, signal) : List.of(signal));
  }

  static Sabotage dropping() {
    int[] count = new int[1];
    return signalling(
        signal -> signal instanceof Events && ++count[0] % 5 == 0 ? List.of() : List.of(signal));
  }

  static Sabotage splittingRevisions() {
    return signalling(signal -> signal instanceof Events events ? split(events) : List.of(signal));
  }

  private static List<WatchSignal> split(Events events) {
    int last = events.events().size() - 1;
    return last == 0
        ? List.of(events)
        : List.of(
            new Events(events.events().subList(0, last), events.revision()),
            new Events(events.events().subList(last, last + 1), events.revision()));
  }

  static Sabotage reversing() {
    return signalling(
        signal -> signal instanceof Events events ? List.of(reversed(events)) : List.of(signal));
  }

  private static Events reversed(Events events) {
    List<Event> reversed = new ArrayList<>(events.events());
    Collections.reverse(reversed);
    return new Events(reversed, events.revision());
  }

  static Sabotage promisingProgress() {
    return signalling(signal ->
        signal instanceof Progress progress
            ? List.of(new Progress(progress.revision().next()))
            : List.of(signal));
  }

  static Sabotage givingUp() {
    int[] count = new int[1];
    return signalling(signal ->
        signal instanceof Events events && ++count[0] % 5 == 0
            ? List.of(new Compacted(events.events().get(0).revision(), Revision.of(1_000_000)))
            : List.of(signal));
  }

  static Sabotage forgettingPrevious() {
    return signalling(signal ->
        signal instanceof Events events
            ? List.of(
                new Events(
                    events.events().stream().map(WatchFault::withoutPrevious).toList(),
                    events.revision()))
            : List.of(signal));
  }

  private static Event withoutPrevious(Event event) {
    return event.previous() == Event.Previous.PRESENT
        ? new Event(event.type(), event.keyValue(), Event.Previous.ABSENT, null)
        : event;
  }
}
