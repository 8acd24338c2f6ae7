package io.replistore.conformance;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Accesses a store through the asynchronous API where one exists. */
final class AsyncApiStore implements StoreUnderTest {
  private final ReplicatedStore store;
  private final AsyncStore async;

  AsyncApiStore(ReplicatedStore store) {
    this.store = store;
    this.async = store.async();
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof StoreException cause) {
        throw cause;
      }
      throw e;
    }
  }

  @Override
  public PutResult put(Bytes key, @Nullable Bytes value, PutOptions options) {
    return await(
        value == null
            ? async.kv().touch(key, o -> options)
            : async.kv().put(key, value, o -> options));
  }

  @Override
  public RangeResult range(KeyRange range, RangeOptions options) {
    return await(async.kv().range(range, o -> options));
  }

  @Override
  public DeleteResult delete(KeyRange range, DeleteOptions options) {
    return await(async.kv().delete(range, o -> options));
  }

  @Override
  public TxnResult txn(TxnRequest request) {
    return await(async.txn(request, o -> o));
  }

  @Override
  public CompactResult compact(Revision revision) {
    return await(async.kv().compact(revision, CompactOptions::physically));
  }

  @Override
  public Lease grant(LeaseId id, Duration ttl) {
    return await(async.leases().grant(id, ttl));
  }

  @Override
  public LeaseRevoked revoke(LeaseId id) {
    return await(async.leases().revoke(id));
  }

  @Override
  public Lease keepAlive(LeaseId id) {
    return await(async.leases().keepAlive(id));
  }

  @Override
  public LeaseStatus timeToLive(LeaseId id) {
    return await(async.leases().timeToLive(id));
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
