package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseList;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Accesses a store through the blocking API. A read that has several API forms is issued in all of
 * them, and the results must agree.
 */
final class ApiStore implements StoreUnderTest {
  private final ReplicatedStore store;

  ApiStore(ReplicatedStore store) {
    this.store = store;
  }

  @Override
  public PutResult put(Bytes key, @Nullable Bytes value, PutOptions options) {
    return value == null
        ? store.kv().touch(key, o -> options)
        : store.kv().put(key, value, o -> options);
  }

  @Override
  public RangeResult range(KeyRange range, RangeOptions options) {
    RangeResult result = store.kv().range(range, o -> options);
    if (isPlain(options)) {
      requireSame(result.keyValues(), streamed(range, options));
      if (range.isSingle() && options.projection() == Projection.FULL) {
        requireSame(result, store.kv().get(range.start(), o -> options.read()));
      }
    }
    return result;
  }

  private static boolean isPlain(RangeOptions options) {
    return options.sort().equals(Sort.BY_KEY)
        && options.limit() == RangeOptions.UNLIMITED
        && options.filter().equals(RevisionFilter.NONE)
        && options.projection() != Projection.COUNT_ONLY;
  }

  private List<KeyValue> streamed(KeyRange range, RangeOptions options) {
    try (var stream = store.kv().stream(range, o -> options)) {
      return stream.toList();
    }
  }

  private static void requireSame(RangeResult range, GetResult get) {
    requireSame(range.keyValues(), get.find().map(List::of).orElse(List.of()));
    if (!range.revision().equals(get.revision())) {
      throw new AssertionError("range and get differ: " + range + " and " + get);
    }
  }

  private static void requireSame(List<KeyValue> range, List<KeyValue> other) {
    if (!range.equals(other)) {
      throw new AssertionError("range and get or stream differ: " + range + " and " + other);
    }
  }

  @Override
  public DeleteResult delete(KeyRange range, DeleteOptions options) {
    return store.kv().delete(range, o -> options);
  }

  @Override
  public TxnResult txn(TxnRequest request) {
    return store
        .txn()
        .when(request.compares().toArray(Compare[]::new))
        .then(request.success().toArray(Op[]::new))
        .orElse(request.failure().toArray(Op[]::new))
        .commit();
  }

  @Override
  public CompactResult compact(Revision revision) {
    return store.kv().compact(revision, CompactOptions::physically);
  }

  @Override
  public Lease grant(LeaseId id, Duration ttl) {
    return store.leases().grant(id, ttl);
  }

  @Override
  public LeaseRevoked revoke(LeaseId id) {
    return store.leases().revoke(id);
  }

  @Override
  public Lease keepAlive(LeaseId id) {
    return store.leases().keepAlive(id);
  }

  @Override
  public LeaseStatus timeToLive(LeaseId id) {
    return store.leases().timeToLive(id);
  }

  @Override
  public LeaseList leases() {
    return store.leases().list();
  }

  @Override
  public Watcher watch(KeyRange range, WatchOptions options, WatchListener listener) {
    return store.watch().watch(range, o -> options, listener);
  }

  @Override
  public void close() {
    store.close();
  }
}
