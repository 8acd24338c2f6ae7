package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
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
import org.jspecify.annotations.Nullable;

/**
 * The requests that etcd and a store have in common. Each method behaves like the public API method
 * of the same name.
 */
public interface StoreUnderTest extends AutoCloseable {
  /** Puts {@code value}, or keeps the current value if it is null. */
  PutResult put(Bytes key, @Nullable Bytes value, PutOptions options);

  RangeResult range(KeyRange range, RangeOptions options);

  DeleteResult delete(KeyRange range, DeleteOptions options);

  TxnResult txn(TxnRequest request);

  /** Compacts, and waits until the old versions are removed. */
  CompactResult compact(Revision revision);

  Lease grant(LeaseId id, Duration ttl);

  LeaseRevoked revoke(LeaseId id);

  Lease keepAlive(LeaseId id);

  LeaseStatus timeToLive(LeaseId id);

  LeaseList leases();

  Watcher watch(KeyRange range, WatchOptions options, WatchListener listener);

  @Override
  void close();
}
