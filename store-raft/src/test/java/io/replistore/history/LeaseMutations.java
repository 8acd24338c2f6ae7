package io.replistore.history;

import static io.replistore.history.Mutation.of;

import io.replistore.api.KeyValue;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.history.Outcome.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mutations that make leases end at the wrong time or with the wrong keys. */
final class LeaseMutations {
  private static final Duration FAR = Duration.ofMinutes(10);

  private LeaseMutations() {}

  static Stream<Mutation> all() {
    return Stream.of(
        of("a lease ends early", Check.L1, h -> withTtl(h, FAR)),
        of("a lease is not found early", Check.L1, LeaseMutations::notFound),
        of("a lease ends late", Check.L2, h -> withTtl(h, FAR.negated())),
        of("a key of a lease stays", Check.L3, LeaseMutations::keyStays).inTheLog(),
        of("a lease is renewed after its end", Check.L4, LeaseMutations::renewedAfterEnd),
        of("a key is put on a lease that has ended", Check.L4, LeaseMutations::putAfterEnd)
            .inTheLog(),
        of("a detached key is deleted too", Check.L5, LeaseMutations::detachedKeyIsDeleted)
            .inTheLog());
  }

  private record Ended(LeaseId lease, long revision, List<Event> events) {}

  /** Leases that expired with at least this many keys. */
  private static Stream<Ended> ended(Histories h, int keys) {
    Set<LeaseId> revoked =
        h.history().operations().stream()
            .filter(each -> each.request() instanceof Request.Revoke)
            .map(each -> ((Request.Revoke) each.request()).lease())
            .collect(Collectors.toSet());
    ChangeLog log = ChangeLog.of(h.history(), new Report());
    Report report = new Report();
    LeaseEnds ends = new LeaseEnds(h.history(), report);
    Replay.run(
        log,
        List.of(
            new Ledger(h.history(), log, ends, Neighbors.NONE, report),
            new MetadataCheck(ends, report)));
    return ends.all().entrySet().stream()
        .filter(each -> !revoked.contains(each.getKey()) && !ends.isAmbiguous(each.getKey()))
        .filter(each -> each.getValue().events().size() >= keys)
        .sorted(java.util.Map.Entry.comparingByKey())
        .map(
            each -> new Ended(each.getKey(), each.getValue().revision(), each.getValue().events()));
  }

  private static Operation grant(Histories h, LeaseId lease) {
    return h.responded(Request.Grant.class)
        .filter(each -> ((Lease) each.result()).id().equals(lease))
        .findFirst()
        .orElseThrow();
  }

  /** Changes the TTL in every grant and renewal of the lease. */
  private static History withTtl(Histories h, Duration more) {
    LeaseId lease = h.oneOf(ended(h, 1)).lease();
    return h.history()
        .withOperations(
            h.history().operations().stream()
                .map(each ->
                    each.isOk() && each.result() instanceof Lease given && given.id().equals(lease)
                        ? each.with(new Lease(given.header(), lease, given.ttl().plus(more)))
                        : each)
                .toList());
  }

  private static History notFound(Histories h) {
    Operation grant =
        h.oneOf(
            ended(h, 1)
                .map(each -> grant(h, each.lease()))
                .filter(each ->
                    each.returned() + 2 < each.call() + ((Lease) each.result()).ttl().toNanos()));
    LeaseId lease = ((Lease) grant.result()).id();
    return h.add(
        h.copy(grant, grant.returned() + 1, grant.returned() + 2)
            .with(new Request.KeepAlive(lease))
            .with(new Outcome.Rejected(Reason.LEASE_NOT_FOUND, "mutation")));
  }

  private static History keyStays(Histories h) {
    Ended ended = h.oneOf(ended(h, 2));
    return h.withEvents(
        ended.revision(), events -> events.subList(0, Math.max(0, events.size() - 1)));
  }

  private static History renewedAfterEnd(Histories h) {
    Operation grant = grant(h, h.oneOf(ended(h, 1)).lease());
    LeaseId lease = ((Lease) grant.result()).id();
    Operation last =
        h.history().operations().stream()
            .filter(each -> each.isOk() && each.workload().equals("ending"))
            .reduce((a, b) -> b)
            .orElseThrow();
    return h.add(
        h.copy(grant, h.later(), h.later() + 1)
            .with(new Request.KeepAlive(lease))
            .with(new Lease(last.result().header(), lease, Duration.ofMillis(1))));
  }

  private static History onLease(Histories h, Operation put, LeaseId lease) {
    return h.withEvents(
        put.revision(),
        events ->
            events.stream()
                .map(each -> {
                  KeyValue e = each.keyValue();
                  KeyValue on =
                      new KeyValue(
                          e.key(),
                          e.value(),
                          e.createRevision(),
                          e.modRevision(),
                          e.version(),
                          lease);
                  return new Event(each.type(), on, each.previous(), each.previousKeyValue());
                })
                .toList());
  }

  private static Stream<Operation> puts(Histories h) {
    return h.responded(kv -> kv.op() instanceof Op.Put);
  }

  private static History putAfterEnd(Histories h) {
    Ended ended =
        h.oneOf(ended(h, 1).sorted(java.util.Comparator.comparing(Ended::revision)).limit(3));
    Operation put =
        h.oneOf(
            puts(h)
                .filter(each -> !each.workload().equals("lease"))
                .filter(each -> each.revision() > ended.revision()));
    return onLease(h, put, ended.lease());
  }

  /** The last put of one of the lease's keys detached it. */
  private static History detachedKeyIsDeleted(Histories h) {
    Ended ended = h.oneOf(ended(h, 2));
    Operation put =
        puts(h)
            .filter(each -> each.revision() < ended.revision())
            .filter(each -> RegisterModel.key(each).equals(ended.events().get(0).key()))
            .max(java.util.Comparator.comparing(Operation::revision))
            .orElseThrow();
    return onLease(h, put, LeaseId.NONE);
  }
}
