package io.replistore.core.recipes.scope;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.WriteCondition;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.internal.Deduplication;
import io.replistore.api.internal.RecipeSupport;
import io.replistore.api.internal.UsageSource;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Leases;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.watch.Watches;
import io.replistore.core.recipes.coordination.InternalAccess;
import io.replistore.core.recipes.coordination.Recipes;
import io.replistore.core.recipes.request.ReserveAccess;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A view of a store that is limited to a namespace or is read-only. */
public final class ScopedStore implements ReplicatedStore, InternalAccess, ReserveAccess {
  private final ReplicatedStore store;
  private final KeyPrefix prefix;
  private final Restriction restriction;
  private final NamespacedRequests requests;
  private final NamespacedResponses responses;
  private final Recipes recipes;

  /** Kept, because recipes recognize their scope by this object. */
  private volatile @Nullable ScopedStore inner;

  private ScopedStore(
      ReplicatedStore store, KeyPrefix prefix, Restriction restriction, Recipes recipes) {
    this.store = store;
    this.prefix = prefix;
    this.restriction = restriction;
    this.recipes = recipes;
    this.requests = new NamespacedRequests(prefix);
    this.responses = new NamespacedResponses(prefix);
  }

  /**
   * The keys of {@code store} that begin with {@code prefix}.
   *
   * @param recipes creates the recipes inside the namespace
   * @throws io.replistore.api.error.InvalidArgumentException if {@code prefix} is empty
   */
  public static ReplicatedStore namespace(ReplicatedStore store, Bytes prefix, Recipes recipes) {
    return namespace(store, new KeyPrefix(prefix), recipes);
  }

  private static ReplicatedStore namespace(
      ReplicatedStore store, KeyPrefix prefix, Recipes recipes) {
    return new ScopedStore(store, prefix, new Restriction("namespace " + prefix, false), recipes);
  }

  /** A read-only view of {@code store}, which uses {@code recipes}. */
  public static ReplicatedStore readOnly(ReplicatedStore store, Recipes recipes) {
    Restriction restriction = new Restriction("read-only view", true);
    return new ScopedStore(
        store, KeyPrefix.NONE, restriction, recipes.rejecting(restriction::rejection));
  }

  @Override
  public KeyValueStore kv() {
    return new ScopedKeyValueStore(store.kv(), prefix, responses, restriction);
  }

  @Override
  public Txn txn() {
    return new ScopedTxn(store.txn(), requests, responses, restriction);
  }

  @Override
  public Watches watch() {
    return prefix.isNone()
        ? store.watch()
        : new NamespacedWatches(store.watch(), prefix, responses);
  }

  @Override
  public Leases leases() {
    return new ScopedLeases(store.leases(), responses, restriction);
  }

  @Override
  public Cluster cluster() {
    return restriction.of(store.cluster());
  }

  @Override
  public Maintenance maintenance() {
    return prefix.isNone() ? store.maintenance() : restriction.noMaintenance();
  }

  @Override
  public Coordination coordination() {
    return recipes.over(this);
  }

  @Override
  public ReplicatedStore inner() {
    ScopedStore known = inner;
    if (known == null) {
      known = new ScopedStore(InternalAccess.of(store), prefix, restriction, recipes);
      inner = known;
    }
    return known;
  }

  @Override
  public ReplicatedStore reserve() {
    return new ScopedStore(ReserveAccess.of(store), prefix, restriction, recipes);
  }

  @Override
  public AsyncStore async() {
    return new Async(store.async());
  }

  @Override
  public AsyncStore async(Executor executor) {
    return new Async(store.async(executor));
  }

  @Override
  public StoreStatus status() {
    return store.status();
  }

  @Override
  public StoreMetrics metrics() {
    return store.metrics();
  }

  @Override
  public Monitoring monitoring() {
    return store.monitoring();
  }

  @Override
  public ReplicatedStore namespace(Bytes more) {
    return restriction.isReadOnly()
        ? namespace(this, more, recipes)
        : namespace(store, prefix.inner(more), recipes);
  }

  @Override
  public ReplicatedStore readOnly() {
    return restriction.isReadOnly() ? this : readOnly(this, recipes);
  }

  /** Does nothing: only the whole store can be closed. */
  @Override
  public void close() {}

  /** Equal for the same scope of the same store, so that recipes can share state. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ScopedStore that
        && store.equals(that.store)
        && prefix.equals(that.prefix)
        && restriction.equals(that.restriction);
  }

  @Override
  public int hashCode() {
    return Objects.hash(store, prefix);
  }

  private final class Async implements RecipeSupport, UsageSource, Deduplication, AsyncStore {
    private final AsyncStore async;

    Async(AsyncStore async) {
      this.async = async;
    }

    @Override
    public AsyncKeyValueStore kv() {
      return new ScopedKeyValueStore.Async(async.kv(), prefix, responses, restriction);
    }

    @Override
    public CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options) {
      if (restriction.isReadOnly() && !request.onlyReads()) {
        return restriction.rejected("txn");
      }
      return responses.later(() -> async.txn(requests.txn(request), options), responses::txn);
    }

    @Override
    public AsyncLeases leases() {
      return new ScopedLeases.Async(async.leases(), responses, restriction);
    }

    @Override
    public AsyncStore withReserve() {
      return async instanceof RecipeSupport member ? new Async(member.withReserve()) : this;
    }

    @Override
    public byte[] ages(long after, int limit) {
      return async instanceof RecipeSupport member ? member.ages(after, limit) : new byte[0];
    }

    @Override
    public Usage usage(KeyRange keys, int prefixLength) {
      return prefix.own(
          UsageSource.of(async).usage(prefix.whole(keys), prefix.length() + prefixLength));
    }

    @Override
    public long newestOlderThan(Duration age) {
      return async instanceof RecipeSupport member ? member.newestOlderThan(age) : 0;
    }

    @Override
    public Optional<AsyncStore> when(WriteCondition condition) {
      return async.when(requests.condition(condition)).map(Async::new);
    }

    @Override
    public Optional<WriteId> writeId(UUID request) {
      return Deduplication.of(async).writeId(request);
    }

    @Override
    public AsyncStore once(WriteId id) {
      return new Async(Deduplication.of(async).once(id));
    }
  }
}
