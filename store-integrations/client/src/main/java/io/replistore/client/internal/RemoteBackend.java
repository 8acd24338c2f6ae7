package io.replistore.client.internal;

import io.replistore.api.AsyncStore;
import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.QuotaUse;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.request.KeyValueRequests;
import io.replistore.client.internal.request.LeaseRequests;
import io.replistore.client.internal.request.ServerAges;
import io.replistore.client.internal.request.ServerUsage;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.internal.common.time.Ages;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.frontend.Backend;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.frontend.StoreCalls;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Serves a frontend with requests to a server. */
final class RemoteBackend implements Backend {
  private final StoreLimits limits;
  private final StoreThreads threads;
  private final Position position;
  private final Watchers watchers;
  private final Waits waits;
  private final LeaseRequests leaseRequests;
  private final KeyValueRequests keyRequests;
  private final WatchStart watchStart;
  private final ServerAges ages;
  private final Supplier<ServerUsage> usage;

  RemoteBackend(
      StoreSettings settings,
      StoreThreads threads,
      Loop loop,
      Calls calls,
      Watchers watchers,
      Position position,
      RevisionAges ownAges,
      LatencyRecorder timings) {
    this.limits = settings.limits();
    this.threads = threads;
    this.position = position;
    this.watchers = watchers;
    Duration timeout = settings.requestTimeout();
    waits = new Waits(loop, timings, timeout);
    leaseRequests = new LeaseRequests(calls, position, limits);
    keyRequests = new KeyValueRequests(calls, position, leaseRequests, watchers, limits);
    watchStart = new WatchStart(keyRequests, loop);
    ages = new ServerAges(ownAges, calls, position, loop, timeout);
    usage = () -> new ServerUsage(calls, loop, timeout);
  }

  @Override
  public StoreCalls calls(Callbacks callbacks) {
    return ownCalls(callbacks, /* usesReserve= */ false);
  }

  @Override
  public StoreCalls ownCalls(Callbacks callbacks, boolean usesReserve) {
    RemoteKeyValues keys =
        new RemoteKeyValues(usesReserve ? keyRequests.withReserve() : keyRequests, waits, limits);
    RemoteLeases leases =
        new RemoteLeases(usesReserve ? leaseRequests.withReserve() : leaseRequests, waits);
    return new StoreCalls(
        keys,
        keys::commit,
        leases,
        new Async(usage, keys, callbacks, keys.async(callbacks), leases.async(callbacks)));
  }

  @Override
  public Watcher watch(KeyRange range, WatchOptions options, WatchListener listener) {
    return open(range, options, listener, threads.ofState().listeners());
  }

  @Override
  public Watcher watchOwn(KeyRange range, WatchOptions options, WatchListener listener) {
    return open(range, options, listener, threads.dispatch());
  }

  private Watcher open(
      KeyRange range, WatchOptions options, WatchListener listener, Executor executor) {
    if (options.start().isEmpty()) {
      watchStart.catchUp(range);
    }
    return watchers.open(range, options, listener, executor);
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public long revision() {
    return position.revision();
  }

  @Override
  public long epoch() {
    return position.epoch();
  }

  @Override
  public StoreIdentity identity() {
    return position;
  }

  @Override
  public Ages ages() {
    return ages;
  }

  private record Async(
      Supplier<ServerUsage> server,
      RemoteKeyValues keyValues,
      Callbacks callbacks,
      AsyncKeyValueStore kv,
      AsyncLeases leases)
      implements MemberExtensions, AsyncStore {
    @Override
    public CompletableFuture<QuotaUse> quotaUse() {
      return server.get().quotaUse();
    }

    @Override
    public Usage usage(KeyRange keys, int prefixLength) {
      return server.get().usage(keys, prefixLength);
    }

    @Override
    public CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options) {
      return keyValues
          .waits()
          .later(
              Operation.TXN,
              callbacks,
              () -> keyValues.sendTxn(request, options.apply(TxnOptions.DEFAULT)));
    }
  }
}
