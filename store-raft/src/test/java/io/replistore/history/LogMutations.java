package io.replistore.history;

import static io.replistore.history.Mutation.of;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.maintenance.StoreHash;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.History.End;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.WatchRecord.Delivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Mutations that corrupt the log or the final state of members. */
final class LogMutations {
  private LogMutations() {}

  static Stream<Mutation> all() {
    return Stream.of(
        of("the members disagree", Check.H, LogMutations::disagreement).inTheLog(),
        of("a revision is missing", Check.K2, LogMutations::missing).inTheLog(),
        of("a version is wrong", Check.K5, LogMutations::version).inTheLog(),
        of("a revision holds a key twice", Check.K1, LogMutations::keyTwice).inTheLog(),
        of("an unasked change", Check.K8, LogMutations::phantom).inTheLog(),
        of("a change is done twice", Check.K8, LogMutations::doneTwice).inTheLog(),
        of("a change has another value", Check.K7, LogMutations::otherContent).inTheLog(),
        of("half a transaction", Check.T2, LogMutations::half).inTheLog(),
        of("money comes from nowhere", Check.T5, h -> account(h, "1000000")).inTheLog(),
        of("an account holds no number", Check.T5, h -> account(h, "other")).inTheLog(),
        of("a list loses its beginning", Check.T5, LogMutations::list).inTheLog(),
        of("a member's hash differs", Check.K7, LogMutations::hash),
        of("a member has lost an entry", Check.K7, LogMutations::state),
        of("a member does not come back", Check.K7, LogMutations::absent));
  }

  private static KeyValue with(KeyValue entry, String value, long version, LeaseId lease) {
    return new KeyValue(
        entry.key(),
        Bytes.utf8(value),
        entry.createRevision(),
        entry.modRevision(),
        version,
        lease);
  }

  private static Event with(Event event, KeyValue entry) {
    return new Event(event.type(), entry, event.previous(), event.previousKeyValue());
  }

  private static Event withValue(Event event, String value) {
    KeyValue entry = event.keyValue();
    return with(event, with(entry, value, entry.version(), entry.lease()));
  }

  /** A random event that matches the predicate. */
  private static Event anyEvent(Histories h, Predicate<Event> which) {
    WatchRecord whole =
        h.history().watches().stream().filter(WatchRecord::isWhole).findFirst().orElseThrow();
    return h.oneOf(
        whole.deliveries().stream().flatMap(each -> each.signal().events().stream()).filter(which));
  }

  private static boolean isPutOf(Event event, String prefix) {
    return event.type() == Event.Type.PUT && event.keyValue().keyUtf8().startsWith(prefix);
  }

  private static History change(
      Histories h, Event event, java.util.function.UnaryOperator<Event> change) {
    return h.withEvents(
        event.revision().value(),
        events ->
            events.stream()
                .map(each -> each.key().equals(event.key()) ? change.apply(each) : each)
                .toList());
  }

  private static History disagreement(Histories h) {
    WatchRecord whole =
        h.oneOf(
            h.history().watches().stream()
                .filter(WatchRecord::isWhole)
                .filter(each -> each.deliveries().stream().anyMatch(LogMutations::hasEvents)));
    int index =
        h.oneOf(
            java.util.stream.IntStream.range(0, whole.deliveries().size())
                .filter(i -> Histories.hasEvents(whole.deliveries(), i))
                .boxed());
    List<Event> events = new ArrayList<>(Histories.events(whole.deliveries(), index).events());
    events.set(0, withValue(events.get(0), "other"));
    List<Delivery> changed =
        Histories.replace(
            whole.deliveries(),
            index,
            Histories.signal(events, Histories.events(whole.deliveries(), index).revision()));
    return h.replace(whole, changed);
  }

  private static boolean hasEvents(Delivery delivery) {
    return delivery.signal() instanceof WatchSignal.Events;
  }

  private static History missing(Histories h) {
    long end = h.history().ends().get(0).revision();
    Event event = anyEvent(h, each -> isPutOf(each, "txn/") && each.revision().value() < end);
    return h.withEvents(event.revision().value(), events -> List.of());
  }

  private static History version(Histories h) {
    return change(
        h,
        anyEvent(h, each -> isPutOf(each, "txn/")),
        event -> {
          KeyValue entry = event.keyValue();
          return with(event, with(entry, entry.valueUtf8(), entry.version() + 1, entry.lease()));
        });
  }

  private static History keyTwice(Histories h) {
    Event event = anyEvent(h, each -> isPutOf(each, "txn/"));
    return h.withEvents(
        event.revision().value(),
        events -> {
          List<Event> more = new ArrayList<>(events);
          events.stream().filter(e -> e.key().equals(event.key())).forEach(more::add);
          return more;
        });
  }

  private static History phantom(Histories h) {
    return change(
        h, anyEvent(h, each -> isPutOf(each, "txn/")), event -> withValue(event, "phantom"));
  }

  private static History otherContent(Histories h) {
    Operation put =
        h.oneOf(
            h.responded(kv -> kv.op() instanceof io.replistore.api.kv.Op.Put)
                .filter(each -> each.workload().equals("txn")));
    return h.withEvents(
        put.revision(), events -> events.stream().map(e -> withValue(e, "phantom")).toList());
  }

  /** The first of two puts appears a second time, at a revision that no response claims. */
  private static History doneTwice(Histories h) {
    List<Operation> puts =
        h.responded(kv -> kv.op() instanceof io.replistore.api.kv.Op.Put)
            .filter(each -> each.workload().equals("txn"))
            .sorted((a, b) -> Long.compare(a.revision(), b.revision()))
            .toList();
    Operation second = puts.stream().skip(1).reduce((earlier, later) -> later).orElseThrow();
    io.replistore.api.kv.Op.Put first =
        (io.replistore.api.kv.Op.Put) ((Request.Kv) puts.get(0).request()).op();
    History without =
        h.history()
            .withOperations(
                h.history().operations().stream()
                    .filter(each -> each.id() != second.id())
                    .toList());
    return new Histories(without, 0)
        .withEvents(
            second.revision(),
            events -> events.stream().map(e -> withValue(e, first.value().utf8())).toList());
  }

  private static History half(Histories h) {
    Event event = anyEvent(h, each -> isPutOf(each, InvariantCheck.ACCOUNTS));
    return h.withEvents(
        event.revision().value(),
        events -> events.stream().filter(e -> !e.key().equals(event.key())).toList());
  }

  private static History account(Histories h, String content) {
    return change(
        h,
        anyEvent(h, each -> isPutOf(each, InvariantCheck.ACCOUNTS)),
        event -> withValue(event, Tags.value(Tags.tag(event.keyValue().value()), content)));
  }

  private static History list(Histories h) {
    return change(
        h,
        anyEvent(
            h,
            each ->
                isPutOf(each, InvariantCheck.LISTS)
                    && Tags.content(each.keyValue().value()).contains(InvariantCheck.SEPARATOR)),
        event -> {
          String tag = Tags.tag(event.keyValue().value());
          return withValue(event, Tags.value(tag, tag));
        });
  }

  private static History ends(Histories h, java.util.function.UnaryOperator<MemberEnd> change) {
    End end = h.history().ends().get(0);
    Map<String, MemberEnd> members = new HashMap<>(end.members());
    members.compute("b", (name, held) -> change.apply(held));
    return h.history()
        .withEnds(
            List.of(new End(end.phase(), end.time(), end.revision(), members, end.expected())));
  }

  private static History hash(Histories h) {
    return ends(
        h,
        held -> {
          StoreHash hash = held.hash();
          return new MemberEnd(
              held.entries(),
              new StoreHash(hash.header(), hash.at(), hash.compactRevision(), hash.hash() + 1));
        });
  }

  private static History state(Histories h) {
    return ends(
        h, held -> new MemberEnd(held.entries().subList(1, held.entries().size()), held.hash()));
  }

  private static History absent(Histories h) {
    return ends(h, held -> null);
  }
}
