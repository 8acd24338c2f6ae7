package io.replistore.conformance;

import static io.replistore.conformance.Mutation.add;
import static io.replistore.conformance.Mutation.drop;
import static io.replistore.conformance.Mutation.negate;
import static io.replistore.conformance.Mutation.remove;
import static io.replistore.conformance.Mutation.repeat;
import static io.replistore.conformance.Mutation.replace;
import static io.replistore.conformance.Mutation.swap;

import java.util.stream.Stream;

/** The wrong responses that the replayer must detect, covering each field of each response type. */
final class Mutations {
  private Mutations() {}

  static Stream<Mutation> all() {
    return Stream.of(ofPuts(), ofRanges(), ofDeletes(), ofTxns(), ofLeases(), ofWatches())
        .reduce(ofRejections(), Stream::concat);
  }

  private static Stream<Mutation> ofPuts() {
    return Stream.of(
        new Mutation("put: revision", "kv-1", "put", add("/res/rev", 1)),
        new Mutation("put: no previous", "kv-1", "put", remove("/res/prevKv")),
        new Mutation("put: previous version", "kv-1", "put", add("/res/prevKv/version", 1)));
  }

  private static Stream<Mutation> ofRanges() {
    return Stream.of(
        new Mutation("range: revision", "kv-1", "range", add("/res/rev", 1)),
        new Mutation("range: count", "kv-1", "range", add("/res/count", 1)),
        new Mutation("range: more", "kv-1", "range", remove("/res/more")),
        new Mutation("range: entry missing", "kv-1", "range", drop("/res/kvs")),
        new Mutation("range: entry twice", "kv-1", "range", repeat("/res/kvs")),
        new Mutation("range: order", "kv-1", "range", swap("/res/kvs")),
        new Mutation("range: key", "kv-1", "range", replace("/res/kvs/0/key")),
        new Mutation("range: value", "kv-1", "range", replace("/res/kvs/0/value")),
        new Mutation("range: no value", "kv-1", "range", remove("/res/kvs/0/value")),
        new Mutation("range: createRevision", "kv-1", "range", add("/res/kvs/0/create", 1)),
        new Mutation("range: modRevision", "kv-1", "range", add("/res/kvs/0/mod", 1)),
        new Mutation("range: version", "kv-1", "range", add("/res/kvs/0/version", 1)),
        new Mutation("range: lease", "lease-1", "range", add("/res/kvs/0/lease", 1)));
  }

  private static Stream<Mutation> ofDeletes() {
    return Stream.of(
        new Mutation("delete: revision", "kv-1", "delete", add("/res/rev", 1)),
        new Mutation("delete: deleted", "kv-1", "delete", add("/res/deleted", 1)),
        new Mutation("delete: no previous", "kv-1", "delete", remove("/res/prevKvs")),
        new Mutation("delete: order", "kv-1", "delete", swap("/res/prevKvs")),
        new Mutation("compact: revision", "compact-1", "compact", add("/res/rev", 1)));
  }

  private static Stream<Mutation> ofTxns() {
    String first = "/res/responses/0";
    return Stream.of(
        new Mutation("txn: revision", "txn-1", "txn", add("/res/rev", 1)),
        new Mutation("txn: succeeded", "txn-1", "txn", negate("/res/succeeded")),
        new Mutation("txn: no responses", "txn-1", "txn", remove("/res/responses")),
        new Mutation("txn: response missing", "txn-1", "txn", drop("/res/responses")),
        new Mutation("txn: order of responses", "txn-1", "txn", swap("/res/responses")),
        new Mutation("txn: response type", "txn-1", "txn", replace(first + "/type")),
        new Mutation("txn: response revision", "txn-1", "txn", add(first + "/rev", 1)),
        new Mutation("txn: response previous", "txn-1", "txn", remove(first + "/prevKv")),
        new Mutation("txn: response entry", "txn-1", "txn", add(first + "/kvs/0/mod", 1)),
        new Mutation("txn: nested succeeded", "txn-1", "txn", negate(first + "/succeeded")),
        new Mutation("txn: nested revision", "txn-1", "txn", add(first + "/responses/0/rev", 1)));
  }

  private static Stream<Mutation> ofLeases() {
    return Stream.of(
        new Mutation("grant: revision", "lease-1", "leaseGrant", add("/res/rev", 1)),
        new Mutation("grant: id", "lease-1", "leaseGrant", add("/res/id", 1)),
        new Mutation("grant: time", "lease-1", "leaseGrant", add("/res/ttl", 1)),
        new Mutation("revoke: revision", "lease-1", "leaseRevoke", add("/res/rev", 1)),
        new Mutation(
            "time to live: granted", "lease-1", "leaseTimeToLive", add("/res/grantedTtl", 1)),
        new Mutation("time to live: no keys", "lease-1", "leaseTimeToLive", remove("/res/keys")),
        new Mutation("time to live: order", "lease-1", "leaseTimeToLive", swap("/res/keys")),
        new Mutation("time to live: found", "lease-1", "leaseTimeToLive", negate("/res/found")),
        new Mutation("keep alive: time", "lease-1", "leaseKeepAlive", add("/res/ttl", 1)),
        new Mutation("list: lease missing", "lease-1", "leaseList", drop("/res/leases")));
  }

  private static Stream<Mutation> ofWatches() {
    String first = "/res/watchers/0";
    String events = first + "/batches/0/events";
    return Stream.of(
        new Mutation("sync: watcher missing", "watch-1", "sync", drop("/res/watchers")),
        new Mutation("sync: batch missing", "watch-1", "sync", drop(first + "/batches")),
        new Mutation("sync: batches swapped", "watch-1", "sync", swap(first + "/batches")),
        new Mutation("sync: event dropped", "watch-1", "sync", drop(events)),
        new Mutation("sync: event twice", "watch-1", "sync", repeat(events)),
        new Mutation("sync: events swapped", "watch-1", "sync", swap(events)),
        new Mutation("sync: event type", "watch-1", "sync", replace(events + "/0/type")),
        new Mutation("sync: no previous", "mixed-5", "sync", remove(events + "/0/prevKv")),
        new Mutation("sync: lease", "mixed-1", "sync", add(events + "/0/lease", 1)),
        new Mutation(
            "sync: compacted", "watch-20", "sync", add(first + "/canceled/compactRevision", 1)),
        new Mutation("sync: no end", "watch-1", "sync", remove(first + "/canceled")));
  }

  private static Stream<Mutation> ofRejections() {
    return Stream.of("put", "range", "txn", "compact", "leaseGrant", "leaseRevoke")
        .flatMap(type -> {
          String context = type.startsWith("lease") ? "lease-1" : "compact-1";
          return Stream.of(
              new Mutation(type + ": refused", context, type, Mutation::reject),
              new Mutation(type + ": answered", context, type, Mutation::respond),
              new Mutation(type + ": another reason", context, type, Mutation::blame));
        });
  }
}
