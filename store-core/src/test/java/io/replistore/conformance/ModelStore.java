package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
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
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A minimal reference model of etcd, which keeps a full copy of all entries for each readable
 * revision. Not thread-safe. It has no clock, so leases never expire.
 */
public final class ModelStore implements StoreUnderTest {
  private static final MemberId SELF = MemberId.of("model");
  private static final Term TERM = new Term(0);

  private final StoreLimits limits;
  private final TreeMap<Revision, NavigableMap<Bytes, KeyValue>> states = new TreeMap<>();
  private final TreeMap<Revision, List<Event>> changes = new TreeMap<>();
  private final TreeMap<LeaseId, Duration> leases = new TreeMap<>();
  private final List<ModelWatcher> watchers = new ArrayList<>();
  private @Nullable Revision compactRevision;

  public ModelStore(StoreLimits limits) {
    this.limits = limits;
    states.put(Revision.ZERO, new TreeMap<>());
    states.put(Revision.of(1), new TreeMap<>());
  }

  public Revision revision() {
    return states.lastKey();
  }

  static Header header(Revision revision) {
    return new Header(SELF, revision, TERM);
  }

  private Header header() {
    return header(revision());
  }

  @Override
  public PutResult put(Bytes key, @Nullable Bytes value, PutOptions options) {
    Op.Put put = new Op.Put(key, value, options);
    requireLease(put);
    requireKey(put);
    ModelTxn txn = begin();
    PutResult result = txn.put(put);
    commit(txn);
    return result;
  }

  @Override
  public RangeResult range(KeyRange range, RangeOptions options) {
    return begin().range(new Op.Range(range, options));
  }

  @Override
  public DeleteResult delete(KeyRange range, DeleteOptions options) {
    ModelTxn txn = begin();
    DeleteResult result = txn.delete(new Op.Delete(range, options));
    commit(txn);
    return result;
  }

  @Override
  public TxnResult txn(TxnRequest request) {
    requireShape(request);
    ModelTxn txn = begin();
    requireState(txn.path(request));
    TxnResult result = txn.run(request);
    commit(txn);
    return result;
  }

  private void requireShape(TxnRequest request) {
    int cost = TxnShape.cost(request);
    if (cost > limits.txnOpsMax()) {
      throw new LimitExceededException("txnOpsMax", cost, limits.txnOpsMax());
    }
    for (Bytes key : TxnShape.keysChangedTwice(request)) {
      throw new DuplicateKeyException(key);
    }
  }

  private void requireState(List<Op> path) {
    for (Op op : path) {
      if (op instanceof Op.Put put) {
        requireKey(put);
        requireLease(put);
      }
    }
    for (Op op : path) {
      if (op instanceof Op.Range range) {
        range.options().read().atRevision().ifPresent(this::state);
      }
    }
  }

  private void requireKey(Op.Put put) {
    boolean keeps = put.value() == null || put.options().leaseMode() == PutOptions.LeaseMode.KEEP;
    if (keeps && !state(revision()).containsKey(put.key())) {
      throw new KeyNotFoundException(put.key());
    }
  }

  private void requireLease(Op.Put put) {
    if (!put.options().lease().isNone()) {
      requireLease(put.options().lease());
    }
  }

  private void requireLease(LeaseId id) {
    if (!leases.containsKey(id)) {
      throw new LeaseNotFoundException(id);
    }
  }

  /** All entries at {@code revision}. */
  public NavigableMap<Bytes, KeyValue> state(Revision revision) {
    if (revision.compareTo(revision()) > 0) {
      throw new FutureRevisionException(revision, revision());
    }
    if (compactRevision != null && revision.compareTo(compactRevision) < 0) {
      throw new CompactedException(revision, compactRevision);
    }
    return states.get(revision);
  }

  private ModelTxn begin() {
    return new ModelTxn(this);
  }

  private void commit(ModelTxn txn) {
    if (txn.events().isEmpty()) {
      return;
    }
    states.put(txn.revision(), txn.entries());
    changes.put(txn.revision(), txn.events());
    List.copyOf(watchers).forEach(watcher -> watcher.take(txn.events(), revision()));
  }

  /** Advances the revision without a change, like a write outside the namespace. */
  void skipRevision() {
    states.put(revision().next(), states.lastEntry().getValue());
  }

  @Override
  public CompactResult compact(Revision revision) {
    if (compactRevision != null && revision.compareTo(compactRevision) <= 0) {
      throw new CompactedException(revision, compactRevision);
    }
    state(revision);
    compactRevision = revision;
    states.headMap(revision).clear();
    changes.headMap(revision).clear();
    return new CompactResult(header());
  }

  @Override
  public Lease grant(LeaseId id, Duration ttl) {
    if (ttl.isNegative() || ttl.isZero() || ttl.compareTo(limits.leaseTtlMax()) > 0) {
      throw new InvalidDurationException("ttl", ttl, limits.leaseTtlMax());
    }
    if (leases.containsKey(id)) {
      throw new LeaseExistsException(id);
    }
    Duration minimum = limits.leaseTtlMin();
    leases.put(id, ttl.compareTo(minimum) < 0 ? minimum : ttl);
    return keepAlive(id);
  }

  @Override
  public LeaseRevoked revoke(LeaseId id) {
    List<Bytes> keys = timeToLive(id).keys();
    ModelTxn txn = begin();
    for (Bytes key : keys) {
      txn.delete(new Op.Delete(KeyRange.single(key), DeleteOptions.DEFAULT));
    }
    leases.remove(id);
    commit(txn);
    return new LeaseRevoked(header(), id);
  }

  @Override
  public Lease keepAlive(LeaseId id) {
    requireLease(id);
    return new Lease(header(), id, leases.get(id));
  }

  @Override
  public LeaseStatus timeToLive(LeaseId id) {
    requireLease(id);
    List<Bytes> keys =
        state(revision()).values().stream()
            .filter(entry -> entry.lease().equals(id))
            .map(KeyValue::key)
            .toList();
    return new LeaseStatus(header(), id, leases.get(id), leases.get(id), keys);
  }

  @Override
  public LeaseList leases() {
    return new LeaseList(header(), List.copyOf(leases.keySet()));
  }

  @Override
  public Watcher watch(KeyRange range, WatchOptions options, WatchListener listener) {
    if (range.isEmpty()) {
      throw new InvalidRangeException(range.start(), range.start());
    }
    ModelWatcher watcher = new ModelWatcher(this, range, options, listener);
    Revision start = options.start().orElse(revision().next());
    if (compactRevision != null && start.compareTo(compactRevision) < 0) {
      watcher.end(new CompactedException(start, compactRevision));
      return watcher;
    }
    watchers.add(watcher);
    List<Event> missed = new ArrayList<>();
    changes.tailMap(start).values().forEach(missed::addAll);
    watcher.take(missed, revision());
    return watcher;
  }

  /** Whether the previous entry of a change at {@code revision} is unavailable to a new watcher. */
  boolean isPreviousCompacted(Revision revision) {
    return compactRevision != null && revision.compareTo(compactRevision) <= 0;
  }

  void remove(ModelWatcher watcher) {
    watchers.remove(watcher);
  }

  @Override
  public void close() {
    List.copyOf(watchers).forEach(Watcher::close);
  }
}
