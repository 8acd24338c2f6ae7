package io.replistore.gateway.service.lock;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.FencedWrite;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A queue of keys under a name, one per contending client. The oldest key holds the name. The key
 * layout is that of etcd's client recipes, so that those clients and callers of the gateway exclude
 * each other.
 */
final class KeyQueue {
  /** The TTL for a caller that passes no lease. */
  private static final Duration LEASE_TTL = Duration.ofSeconds(60);

  private final Bytes name;
  private final Caller caller;

  KeyQueue(Bytes name, Caller caller) {
    this.name = name;
    this.caller = caller;
  }

  /**
   * A position in the queue.
   *
   * @param key exists as long as the position is held
   * @param created the key's create revision
   * @param lease the lease that the key is attached to
   * @param value the key's current value
   */
  record Place(Bytes key, Revision created, LeaseId lease, Bytes value) {
    /** Whether the key still exists. */
    Compare isKept() {
      return Compare.createRevision(key).isEqualTo(created);
    }

    /** Deletes the key, if it still exists. */
    TxnRequest removal() {
      return TxnRequest.when(isKept()).then(Op.delete(key));
    }
  }

  KeyRange range() {
    return KeyRange.prefix(name.concat(Bytes.utf8("/")));
  }

  /** Joins the queue, or finds the position that the lease already holds. */
  CompletableFuture<Place> join(LeaseId lease, Bytes value) {
    return lease.isNone()
        ? caller.async().leases().grant(LEASE_TTL).thenCompose(made -> place(made.id(), value))
        : place(lease, value);
  }

  private CompletableFuture<Place> place(LeaseId lease, Bytes value) {
    Bytes key = name.concat(Bytes.utf8("/" + Long.toString(lease.value(), 16)));
    TxnRequest request =
        TxnRequest.when(Compare.notExists(key))
            .then(Op.put(key, value, o -> o.lease(lease)))
            .orElse(Op.get(key));
    return FencedWrite.commit(caller, request)
        .thenApply(result -> place(result, key, lease, value));
  }

  private static Place place(TxnResult result, Bytes key, LeaseId lease, Bytes value) {
    KeyValue before = result.succeeded() ? null : result.range(0).first();
    return before == null
        ? new Place(key, result.revision(), lease, value)
        : new Place(key, before.createRevision(), lease, before.value());
  }

  /** The newest key that was created before {@code place}; none if it is the first. */
  CompletableFuture<RangeResult> before(Place place) {
    Revision last = Revision.of(place.created().value() - 1);
    return caller
        .async()
        .kv()
        .range(
            range(),
            o ->
                o.maxCreateRevision(last)
                    .sort(Sort.descending(Sort.Target.CREATE_REVISION))
                    .limit(1));
  }

  /** The key that holds the name, if there is one. */
  CompletableFuture<RangeResult> first() {
    return caller
        .async()
        .kv()
        .range(range(), o -> o.sort(Sort.ascending(Sort.Target.CREATE_REVISION)).limit(1));
  }

  /** Checks that the position is still held; empty if it is not. */
  CompletableFuture<Optional<Header>> check(Place place) {
    return caller
        .async()
        .txn(TxnRequest.when(place.isKept()))
        .thenApply(result -> Optional.of(result.header()).filter(header -> result.succeeded()));
  }

  /** Leaves the queue on behalf of the gateway, regardless of the client's current permissions. */
  CompletableFuture<TxnResult> leave(Place place) {
    return caller.async().txn(place.removal());
  }
}
