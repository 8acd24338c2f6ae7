package io.replistore.history;

import static io.replistore.history.Mutation.of;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.watch.Event;
import io.replistore.history.LockHistory.Holding;
import io.replistore.history.LockHistory.Proclamation;
import io.replistore.history.LockHistory.Sighting;
import io.replistore.history.LockHistory.Stay;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Mutations that corrupt the history of locks and elections. */
final class LockMutations {
  private static final Duration FAR = Duration.ofMinutes(10);

  private LockMutations() {}

  static Stream<Mutation> all() {
    return Stream.of(
        of("a holder has another token", Check.O1, h -> holding(h, x -> x.withToken(x.token() - 1)))
            .alsoNoticedBy(Check.O3),
        of("a lock is acquired before it is owned", Check.O2, LockMutations::early)
            .alsoNoticedBy(Check.O3, Check.O5),
        of("a lock is lost before it is requested", Check.O2, LockMutations::late)
            .alsoNoticedBy(Check.O3),
        of("a token is used again", Check.O3, LockMutations::tokenAgain).alsoNoticedBy(Check.O2),
        of("a guarded write has an old token", Check.O4, h -> guarded(h, "1")).inTheLog(),
        of("a guarded write has no token", Check.O4, h -> guarded(h, "other")).inTheLog(),
        of("two hold a lock at once", Check.O5, LockMutations::overlap),
        of("an owner that has gone is not followed", Check.O6, LockMutations::notFollowed),
        of("an owner is notified late", Check.O6, LockMutations::notifiedLate),
        of("another one leads", Check.O7, LockMutations::otherLeader),
        of("a proclamation is lost", Check.O7, LockMutations::lostProclamation));
  }

  private static List<Holding> locks(Histories h) {
    return h.history().locks().holdings().stream()
        .filter(each -> each.directory().kind().equals("lock"))
        .sorted((a, b) -> Long.compare(a.token(), b.token()))
        .toList();
  }

  private static History replace(Histories h, Holding old, Holding with) {
    LockHistory locks = h.history().locks();
    return h.history()
        .withLocks(
            locks.withHoldings(
                locks.holdings().stream().map(each -> each == old ? with : each).toList()));
  }

  private static History holding(Histories h, UnaryOperator<Holding> change) {
    Holding holding = h.oneOf(locks(h).stream());
    return replace(h, holding, change.apply(holding));
  }

  private static History early(Histories h) {
    List<Holding> locks = locks(h);
    Holding last = h.oneOf(locks.stream().skip(Math.max(1, locks.size() - 1)));
    return replace(h, last, last.at(0, 1, 1));
  }

  private static History late(Histories h) {
    Holding first = h.oneOf(locks(h).stream().limit(1));
    return replace(h, first, first.at(h.later(), h.later() + 1, h.later() + 1));
  }

  private static History tokenAgain(Histories h) {
    Holding first = h.oneOf(locks(h).stream().limit(1));
    // Only an acquisition that started after the first had completed needs a larger token.
    Holding later = h.oneOf(locks(h).stream().filter(each -> each.requested() > first.from()));
    return replace(h, first, later.at(first.requested(), first.from(), first.from()));
  }

  private static History overlap(Histories h) {
    List<Holding> locks = locks(h);
    // A stalled holder can report its acquisition after its successor has released the lock.
    Holding second =
        h.oneOf(
            locks.stream()
                .skip(1)
                .filter(each -> each.from() < each.until())
                .filter(each -> locks.get(locks.indexOf(each) - 1).from() < each.until()));
    Holding before = locks.get(locks.indexOf(second) - 1);
    return replace(h, before, before.at(before.requested(), before.from(), second.until()));
  }

  /** Makes all leases overdue, and removes all waits. */
  private static History notFollowed(Histories h) {
    return stays(h, s -> new Stay(s.directory(), s.lease(), FAR.negated(), List.of(), s.left()));
  }

  /** Makes all notifications overdue, and removes all departures. */
  private static History notifiedLate(Histories h) {
    long never = h.later() + 2 * FAR.toNanos();
    return stays(h, s -> new Stay(s.directory(), s.lease(), FAR.negated(), s.waits(), never));
  }

  private static History stays(Histories h, UnaryOperator<Stay> change) {
    LockHistory locks = h.history().locks();
    return h.history().withLocks(locks.withStays(locks.stays().stream().map(change).toList()));
  }

  /** The last guarded write has another token. */
  private static History guarded(Histories h, String token) {
    List<Operation> newestFirst =
        h.responded(Request.Kv::isTxn)
            .filter(each -> each.workload().equals("lock"))
            .filter(each -> ((io.replistore.api.kv.TxnResult) each.result()).succeeded())
            .sorted((a, b) -> Long.compare(b.revision(), a.revision()))
            .toList();
    if (newestFirst.size() < 2) {
      throw new NoSuchElementException("a guarded write before another one");
    }
    Operation write = h.oneOf(newestFirst.stream().limit(1));
    return h.withEvents(
        write.revision(), events -> events.stream().map(e -> withToken(e, token)).toList());
  }

  private static Event withToken(Event event, String token) {
    KeyValue entry = event.keyValue();
    KeyValue other =
        new KeyValue(
            entry.key(),
            Bytes.utf8(Tags.value(Tags.tag(entry.value()), token)),
            entry.createRevision(),
            entry.modRevision(),
            entry.version(),
            entry.lease());
    return new Event(event.type(), other, event.previous(), event.previousKeyValue());
  }

  private static History otherLeader(Histories h) {
    LockHistory locks = h.history().locks();
    Sighting seen = h.oneOf(locks.sightings().stream().filter(s -> s.requested().isPresent()));
    Sighting other =
        new Sighting(
            seen.observer(),
            seen.directory(),
            seen.requested(),
            seen.received(),
            OptionalLong.of(1_000_000),
            seen.value());
    List<Sighting> sightings =
        locks.sightings().stream().map(each -> each == seen ? other : each).toList();
    return h.history().withLocks(locks.withSightings(sightings));
  }

  private static History lostProclamation(Histories h) {
    LockHistory locks = h.history().locks();
    Proclamation done =
        h.oneOf(locks.proclamations().stream().filter(p -> p.how() == Proclamation.How.DONE));
    Proclamation other =
        new Proclamation(
            done.directory(),
            done.key(),
            done.token(),
            Bytes.utf8("lost"),
            done.call(),
            done.returned(),
            done.how());
    List<Proclamation> proclamations =
        locks.proclamations().stream().map(each -> each == done ? other : each).toList();
    return h.history().withLocks(locks.withProclamations(proclamations));
  }
}
