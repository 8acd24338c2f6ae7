package io.replistore.core.internal.engine;

import io.replistore.api.AsyncStore;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.QuotaUse;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.time.Ages;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.request.RequestProposer;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.Backend;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.StoreCalls;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import io.replistore.core.internal.recipes.session.SessionJournal;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Serves a frontend from this member's state, and from the log for writes. */
final class EngineBackend implements Backend {
  private final LocalState state;
  private final ClusterState cluster;
  private final Duration timeout;
  private final LocalReader reader;
  private final RequestProposer requests;
  private final RequestProposer ownRequests;
  private final EngineLeases leases;
  private final EngineUsage usage;
  private final StoreIdentity identity;
  private final Supplier<LeaseAuthority> authority;

  EngineBackend(
      LocalState state,
      LocalReader reader,
      StoreEngine.Dependencies dependencies,
      Duration timeout) {
    Replication replication = dependencies.replication();
    this.state = state;
    this.cluster = replication.cluster();
    this.timeout = timeout;
    this.reader = reader;
    this.authority = replication.leases();
    ReadBarrier barrier = replication.barrier();
    requests = new RequestProposer(state, dependencies.writes(), barrier, timeout);
    ownRequests = new RequestProposer(state, dependencies.ownWrites(), barrier, timeout);
    leases = new EngineLeases(state, reader, requests, authority, timeout);
    usage = new EngineUsage(state);
    identity = () -> cluster.history(state.members().table().clusterId());
  }

  @Override
  public StoreCalls calls(Callbacks callbacks) {
    return calls(callbacks, requests, requests, leases);
  }

  @Override
  public StoreCalls ownCalls(Callbacks callbacks, boolean usesReserve) {
    if (!usesReserve) {
      return calls(callbacks, ownRequests, ownRequests, leases.with(ownRequests));
    }
    RequestProposer reserved = ownRequests.withReserve();
    // These leases have their own limits, so the application cannot starve a session's renewals.
    return calls(
        callbacks,
        ownRequests,
        reserved,
        new EngineLeases(state, reader, reserved, authority, timeout));
  }

  private StoreCalls calls(
      Callbacks callbacks, RequestProposer ofKeys, RequestProposer ofTxns, EngineLeases grants) {
    EngineKeyValueStore keys = new EngineKeyValueStore(reader, ofKeys);
    TxnCommitter txns = new TxnCommitter(reader, ofTxns, identity, timeout);
    return new StoreCalls(
        keys, txns::commit, grants, new Async(callbacks, keys, txns, grants, ofTxns, null));
  }

  @Override
  public Watcher watch(KeyRange range, WatchOptions options, WatchListener listener) {
    return settled(state.hub().register(range, options, listener));
  }

  @Override
  public Watcher watchOwn(KeyRange range, WatchOptions options, WatchListener listener) {
    state.serving().check();
    return settled(state.hub().registerOwn(range, options, listener));
  }

  @Override
  public Watcher watchForClient(KeyRange range, WatchOptions options, WatchListener listener) {
    return settled(state.hub().registerRelay(range, options, listener));
  }

  private Watcher settled(Watcher registered) {
    state.threads().dispatcher().settle();
    return new SettlingWatcher(registered, state.threads().dispatcher());
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  public long revision() {
    return state.serving().now().isSuspended() ? 0 : state.store().revision();
  }

  @Override
  public long epoch() {
    return state.serving().now().epoch();
  }

  @Override
  public StoreIdentity identity() {
    return identity;
  }

  @Override
  public Ages ages() {
    return state.ages();
  }

  @Override
  public void checkNotStopped() {
    state.serving().checkNotStopped();
  }

  @Override
  public Duration stall() {
    return state.serving().stalledFor();
  }

  @Override
  public LocalRenewals renewals() {
    return authority.get().localRenewals();
  }

  @Override
  public SessionJournal sessionJournal() {
    return state.host().sessionJournal();
  }

  private final class Async implements MemberExtensions, AsyncStore {
    private final Callbacks callbacks;
    private final RequestProposer writes;
    private final @Nullable WriteId id;
    private final TxnCommitter txns;
    private final AsyncKeyValueStore asyncKeyValues;
    private final AsyncLeases asyncLeases;

    /** {@code writes} is the proposer without {@code id}. */
    Async(
        Callbacks callbacks,
        EngineKeyValueStore keys,
        TxnCommitter txns,
        EngineLeases grants,
        RequestProposer writes,
        @Nullable WriteId id) {
      this.writes = writes;
      this.id = id;
      this.txns = txns;
      this.callbacks = callbacks;
      this.asyncKeyValues = keys.async(callbacks);
      this.asyncLeases = grants.async(callbacks);
    }

    @Override
    public AsyncKeyValueStore kv() {
      return asyncKeyValues;
    }

    @Override
    public CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options) {
      return txns.commitAsync(request, options.apply(TxnOptions.DEFAULT), callbacks);
    }

    @Override
    public AsyncLeases leases() {
      return asyncLeases;
    }

    @Override
    public boolean isMember() {
      return true;
    }

    @Override
    public Optional<AsyncStore> withReserve() {
      AsyncStore reserved = through(writes.withReserve(), id);
      // The leader's heap has no reserve for an unbounded number of clients.
      return Optional.of(
          new ClientReserve(
              this, reserved, state.leaseMemory().isFull() ? asyncLeases : reserved.leases()));
    }

    @Override
    public byte[] ages(long after, int limit) {
      return state.ages().export(after, limit);
    }

    @Override
    public CompletableFuture<QuotaUse> quotaUse() {
      return CompletableFuture.completedFuture(usage.quotaUse());
    }

    @Override
    public Usage usage(KeyRange keys, int prefixLength) {
      return usage.usage(keys, prefixLength);
    }

    @Override
    public boolean hasSlowDisk() {
      return state.alarms().contains(Alarm.SLOW_DISK);
    }

    @Override
    public long newestOlderThan(Duration age) {
      return state.ages().newestOlderThan(age);
    }

    @Override
    public Optional<AsyncStore> when(WriteCondition condition) {
      return Optional.of(through(requests.when(condition), id));
    }

    @Override
    public Optional<WriteId> writeId(UUID request) {
      long history = identity.history();
      return history == 0
          ? Optional.empty()
          : Optional.of(new WriteId(history, state.machine().appliedIndex(), request));
    }

    @Override
    public AsyncStore once(WriteId write) {
      return through(writes, Objects.requireNonNull(write, "id"));
    }

    private Async through(RequestProposer plain, @Nullable WriteId write) {
      RequestProposer proposer = write == null ? plain : plain.once(write, identity::history);
      return new Async(
          callbacks,
          new EngineKeyValueStore(reader, proposer),
          new TxnCommitter(reader, proposer, identity, timeout),
          leases.with(proposer),
          plain,
          write);
    }
  }
}
