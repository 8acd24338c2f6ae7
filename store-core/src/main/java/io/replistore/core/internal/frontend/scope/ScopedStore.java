package io.replistore.core.internal.frontend.scope;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.QuotaUse;
import io.replistore.api.internal.WriteCondition;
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
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.Origin;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A view of a store that is limited to a namespace or is read-only. */
public final class ScopedStore implements ReplicatedStore {
  private final ReplicatedStore store;
  private final KeyPrefix prefix;
  private final Restriction restriction;
  private final NamespacedRequests requests;
  private final NamespacedResponses responses;
  private final Recipes recipes;

  /** What recipes use instead of {@link #store}. */
  private final RecipeStore parent;

  private ScopedStore(
      ReplicatedStore store,
      RecipeStore parent,
      KeyPrefix prefix,
      Restriction restriction,
      Recipes recipes) {
    this.store = store;
    this.parent = parent;
    this.prefix = prefix;
    this.restriction = restriction;
    this.recipes = recipes;
    this.requests = new NamespacedRequests(prefix);
    this.responses = new NamespacedResponses(prefix);
  }

  /**
   * The keys of {@code store} that begin with {@code prefix}.
   *
   * @param parent what recipes use instead of {@code store}
   * @param recipes creates the recipes inside the namespace
   * @throws io.replistore.api.error.InvalidArgumentException if {@code prefix} is empty
   */
  public static ReplicatedStore namespace(
      ReplicatedStore store, RecipeStore parent, Bytes prefix, Recipes recipes) {
    return namespace(store, parent, new KeyPrefix(prefix), recipes);
  }

  private static ReplicatedStore namespace(
      ReplicatedStore store, RecipeStore parent, KeyPrefix prefix, Recipes recipes) {
    return new ScopedStore(
        store, parent, prefix, new Restriction("namespace " + prefix, false), recipes);
  }

  /** A read-only view of {@code store}, which uses {@code recipes}. */
  public static ReplicatedStore readOnly(
      ReplicatedStore store, RecipeStore parent, Recipes recipes) {
    Restriction restriction = new Restriction("read-only view", true);
    return new ScopedStore(
        store, parent, KeyPrefix.NONE, restriction, recipes.rejecting(restriction::rejection));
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
    return scoped(store.watch());
  }

  private Watches scoped(Watches whole) {
    return prefix.isNone() ? whole : new NamespacedWatches(whole, prefix, responses);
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
    return recipes.over(this, new ForRecipes(parent));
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
        ? namespace(this, new ForRecipes(parent), more, recipes)
        : namespace(store, parent, prefix.inner(more), recipes);
  }

  @Override
  public ReplicatedStore readOnly() {
    return restriction.isReadOnly() ? this : readOnly(this, new ForRecipes(parent), recipes);
  }

  /** Does nothing: only the whole store can be closed. */
  @Override
  public void close() {}

  /** Equal for the same scope of the same store. */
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

  /** This scope of {@code whole}, which is {@link #parent} with or without the reserve. */
  private final class ForRecipes implements RecipeStore {
    private final RecipeStore whole;

    ForRecipes(RecipeStore whole) {
      this.whole = whole;
    }

    @Override
    public KeyValueStore kv() {
      return new ScopedKeyValueStore(whole.kv(), prefix, responses, restriction);
    }

    @Override
    public Txn txn() {
      return new ScopedTxn(whole.txn(), requests, responses, restriction);
    }

    @Override
    public Watches watch() {
      return scoped(whole.watch());
    }

    @Override
    public Leases leases() {
      return new ScopedLeases(whole.leases(), responses, restriction);
    }

    @Override
    public AsyncStore async() {
      return new Async(whole.async());
    }

    @Override
    public Cluster cluster() {
      return restriction.of(whole.cluster());
    }

    @Override
    public StoreStatus status() {
      return whole.status();
    }

    @Override
    public Origin origin() {
      Origin outer = whole.origin();
      return new Origin(outer.store(), outer.prefix().concat(prefix.place(Bytes.empty())));
    }

    @Override
    public RecipeStore withReserve() {
      return new ForRecipes(whole.withReserve());
    }

    private ScopedStore scope() {
      return ScopedStore.this;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof ForRecipes that
          && whole.equals(that.whole)
          && scope().equals(that.scope());
    }

    @Override
    public int hashCode() {
      return scope().hashCode();
    }
  }

  private final class Async implements MemberExtensions, AsyncStore {
    private final AsyncStore async;
    private final MemberExtensions extensions;

    Async(AsyncStore async) {
      this.async = async;
      this.extensions = MemberExtensions.of(async);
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
    public boolean isMember() {
      return extensions.isMember();
    }

    @Override
    public Bytes prefix() {
      return extensions.prefix().concat(prefix.place(Bytes.empty()));
    }

    @Override
    public boolean hasSlowDisk() {
      return extensions.hasSlowDisk();
    }

    @Override
    public Optional<AsyncStore> withReserve() {
      return extensions.withReserve().map(Async::new);
    }

    @Override
    public byte[] ages(long after, int limit) {
      return extensions.ages(after, limit);
    }

    @Override
    public CompletableFuture<QuotaUse> quotaUse() {
      return extensions.quotaUse();
    }

    @Override
    public Usage usage(KeyRange keys, int prefixLength) {
      return prefix.own(extensions.usage(prefix.whole(keys), prefix.length() + prefixLength));
    }

    @Override
    public long newestOlderThan(Duration age) {
      return extensions.newestOlderThan(age);
    }

    @Override
    public Optional<AsyncStore> when(WriteCondition condition) {
      return extensions.when(requests.condition(condition)).map(Async::new);
    }

    @Override
    public Optional<WriteId> writeId(UUID request) {
      return extensions.writeId(request);
    }

    @Override
    public AsyncStore once(WriteId id) {
      return new Async(extensions.once(id));
    }
  }
}
