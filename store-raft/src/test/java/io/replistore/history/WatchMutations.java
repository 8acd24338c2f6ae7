package io.replistore.history;

import static io.replistore.history.Histories.events;
import static io.replistore.history.Histories.hasEvents;
import static io.replistore.history.Histories.signal;
import static io.replistore.history.Mutation.of;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.WatchRecord.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Mutations that corrupt the signals of watchers. */
final class WatchMutations {
  private record Place(WatchRecord watch, int index) {
    List<Delivery> deliveries() {
      return watch.deliveries();
    }

    WatchSignal.Events events() {
      return Histories.events(watch.deliveries(), index);
    }
  }

  private WatchMutations() {}

  static Stream<Mutation> all() {
    return Stream.of(
        of("a watcher receives an event of another key", Check.W1, WatchMutations::otherKey),
        of("two signals are exchanged", Check.W2, WatchMutations::exchanged)
            .alsoNoticedBy(Check.W5, Check.W6, Check.W7),
        of("two events of a revision are exchanged", Check.W2, WatchMutations::reordered),
        of("a signal is delivered twice", Check.W3, WatchMutations::twice),
        of("a revision is divided", Check.W4, WatchMutations::divided),
        of("a revision is delivered in part", Check.W4, WatchMutations::inPart),
        of("progress comes before its events", Check.W5, WatchMutations::earlyProgress),
        of("progress goes back", Check.W5, WatchMutations::progressBack),
        of("a signal is lost", Check.W6, WatchMutations::lost),
        of("an event did not happen", Check.W6, WatchMutations::invented).alsoNoticedBy(Check.W8),
        of("the first signal is lost", Check.W7, WatchMutations::firstLost),
        of("a signal is from before the start", Check.W7, WatchMutations::beforeStart),
        of("an event has another entry before it", Check.W8, WatchMutations::otherPrevious),
        of("an event has another value", Check.W9, WatchMutations::otherValue),
        of("a watcher is called compacted", Check.W10, WatchMutations::compacted),
        of(
            "a watcher of a future revision receives an older event",
            Check.W11,
            WatchMutations::notOfFuture),
        of("a watcher stalls", Check.W12, WatchMutations::stuck));
  }

  private static Place place(Histories h, BiPredicate<WatchRecord, Integer> which) {
    return h.oneOf(
        h.watches(watch -> true)
            .flatMap(watch ->
                IntStream.range(0, watch.deliveries().size())
                    .filter(i -> hasEvents(watch.deliveries(), i))
                    .filter(i -> which.test(watch, i))
                    .mapToObj(i -> new Place(watch, i))));
  }

  private static boolean isSingle(WatchRecord watch, int index) {
    return ChangeLog.byRevision(events(watch.deliveries(), index)).size() == 1;
  }

  private static boolean hasSeveral(WatchRecord watch, int index) {
    return isSingle(watch, index) && events(watch.deliveries(), index).events().size() > 1;
  }

  /** A signal's own revision can be later, because it also reports progress. */
  private static long firstEventRevision(WatchRecord watch, int index) {
    return events(watch.deliveries(), index).events().get(0).revision().value();
  }

  private static boolean isAmid(WatchRecord watch, int index) {
    return hasEvents(watch.deliveries(), index - 1) && hasEvents(watch.deliveries(), index + 1);
  }

  private static boolean hasEvents(List<Delivery> deliveries, int index) {
    return index >= 0 && Histories.hasEvents(deliveries, index);
  }

  private static History replace(Histories h, Place place, WatchSignal... with) {
    return h.replace(place.watch(), Histories.replace(place.deliveries(), place.index(), with));
  }

  private static History otherKey(Histories h) {
    Place place = place(h, (watch, i) -> !watch.range().equals(KeyRange.all()));
    List<Event> events = new ArrayList<>(place.events().events());
    Event last = events.get(events.size() - 1);
    KeyValue foreign =
        new KeyValue(
            Bytes.utf8("!"),
            last.keyValue().value(),
            last.keyValue().createRevision(),
            last.revision(),
            last.keyValue().version(),
            last.keyValue().lease());
    events.add(
        new Event(
            last.type(),
            foreign,
            place.watch().options().previous()
                ? Event.Previous.ABSENT
                : Event.Previous.NOT_REQUESTED,
            null));
    return replace(h, place, signal(events, place.events().revision()));
  }

  private static History exchanged(Histories h) {
    Place place = place(h, WatchMutations::isAmid);
    WatchSignal next = events(place.deliveries(), place.index() + 1);
    List<Delivery> changed = Histories.replace(place.deliveries(), place.index() + 1);
    return h.replace(
        place.watch(), Histories.replace(changed, place.index(), next, place.events()));
  }

  private static History reordered(Histories h) {
    Place place = place(h, WatchMutations::hasSeveral);
    List<Event> events = new ArrayList<>(place.events().events());
    java.util.Collections.swap(events, 0, 1);
    return replace(h, place, signal(events, place.events().revision()));
  }

  private static History twice(Histories h) {
    Place place = place(h, (watch, i) -> true);
    return replace(h, place, place.events(), place.events());
  }

  private static History divided(Histories h) {
    Place place = place(h, WatchMutations::hasSeveral);
    List<Event> events = place.events().events();
    Revision revision = place.events().revision();
    return replace(
        h,
        place,
        signal(events.subList(0, 1), revision),
        signal(events.subList(1, events.size()), revision));
  }

  private static History inPart(Histories h) {
    Place place = place(h, WatchMutations::hasSeveral);
    List<Event> events = place.events().events();
    return replace(h, place, signal(events.subList(1, events.size()), place.events().revision()));
  }

  private static History earlyProgress(Histories h) {
    Place place = place(h, (watch, i) -> isSingle(watch, i) && isAmid(watch, i));
    WatchSignal progress = new WatchSignal.Progress(place.events().revision());
    return replace(h, place, progress, place.events());
  }

  private static History progressBack(Histories h) {
    Place place = place(h, (watch, i) -> hasEvents(watch.deliveries(), i - 1));
    long before = events(place.deliveries(), place.index() - 1).revision().value();
    WatchSignal progress = new WatchSignal.Progress(Revision.of(before - 1));
    return replace(h, place, progress, place.events());
  }

  private static History lost(Histories h) {
    return replace(h, place(h, WatchMutations::isAmid));
  }

  private static History invented(Histories h) {
    Place place =
        place(
            h,
            (watch, i) ->
                isAmid(watch, i)
                    && isSingle(watch, i)
                    && events(watch.deliveries(), i - 1).revision().value() + 1
                        < firstEventRevision(watch, i));
    Event event = place.events().events().get(0);
    KeyValue entry = event.keyValue();
    Revision earlier = Revision.of(entry.modRevision().value() - 1);
    KeyValue invented =
        new KeyValue(entry.key(), entry.value(), earlier, earlier, entry.version(), entry.lease());
    return replace(
        h,
        place,
        signal(
            List.of(new Event(event.type(), invented, event.previous(), event.previousKeyValue())),
            earlier),
        place.events());
  }

  private static Place first(Histories h) {
    return place(
        h,
        (watch, i) ->
            i == 0
                && watch.options().start().isPresent()
                && watch.firstAllowed() > 5
                && isSingle(watch, i)
                && hasEvents(watch.deliveries(), i + 1));
  }

  private static History firstLost(Histories h) {
    return replace(h, first(h));
  }

  private static History beforeStart(Histories h) {
    Place place =
        place(
            h,
            (watch, i) ->
                i == 0
                    && isSingle(watch, i)
                    && events(watch.deliveries(), i).revision().value() <= watch.after());
    return later(h, place);
  }

  private static History notOfFuture(Histories h) {
    return later(h, place(h, (watch, i) -> i == 0 && isSingle(watch, i) && watch.isOfFuture()));
  }

  /** Moves the start revision of the watch beyond its first signal. */
  private static History later(Histories h, Place place) {
    WatchRecord old = place.watch();
    return h.replace(
        old,
        new WatchRecord(
            old.id(),
            old.incarnation(),
            old.range(),
            old.options().from(place.events().revision().next()),
            old.before(),
            old.after(),
            old.deliveries(),
            old.open()));
  }

  private static History otherPrevious(Histories h) {
    Place place =
        place(
            h,
            (watch, i) ->
                events(watch.deliveries(), i).events().get(0).previous() == Event.Previous.PRESENT);
    return replaceFirst(
        h,
        place,
        first -> new Event(first.type(), first.keyValue(), first.previous(), first.keyValue()));
  }

  private static History otherValue(Histories h) {
    Place place = place(h, (watch, i) -> true);
    return replaceFirst(
        h,
        place,
        first -> {
          KeyValue entry = first.keyValue();
          KeyValue other =
              new KeyValue(
                  entry.key(),
                  Bytes.utf8("other"),
                  entry.createRevision(),
                  entry.modRevision(),
                  entry.version(),
                  entry.lease());
          return new Event(first.type(), other, first.previous(), first.previousKeyValue());
        });
  }

  private static History replaceFirst(
      Histories h, Place place, java.util.function.UnaryOperator<Event> change) {
    List<Event> events = new ArrayList<>(place.events().events());
    events.set(0, change.apply(events.get(0)));
    return replace(h, place, signal(events, place.events().revision()));
  }

  private static History compacted(Histories h) {
    WatchRecord watch =
        h.oneOf(
            h.watches(each ->
                !each.deliveries().isEmpty()
                    && each.deliveries().get(each.deliveries().size() - 1).signal()
                        instanceof WatchSignal.Closed));
    WatchSignal compacted = new WatchSignal.Compacted(Revision.of(1), Revision.of(10_000_000));
    List<Delivery> deliveries = watch.deliveries();
    return h.replace(watch, Histories.replace(deliveries, deliveries.size() - 1, compacted));
  }

  private static History stuck(Histories h) {
    long end = h.history().ends().get(0).revision();
    WatchRecord watch =
        h.oneOf(
            h.watches(each -> each.open() && each.firstRequired() <= end)
                .filter(each -> each.deliveries().size() > 1)
                .filter(each -> each.with(each.deliveries().subList(0, 1)).next().value() <= end));
    return h.replace(watch, watch.deliveries().subList(0, 1));
  }
}
