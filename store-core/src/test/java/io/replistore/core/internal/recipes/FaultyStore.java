package io.replistore.core.internal.recipes;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** A store as seen by a process with a faulty network. */
public final class FaultyStore {
  private final ReplicatedStore store;
  private final Deque<Fault> faults = new ArrayDeque<>();
  private final Deque<Runnable> late = new ArrayDeque<>();
  private final AtomicInteger watches = new AtomicInteger();
  private final AtomicReference<Error> error = new AtomicReference<>();
  private volatile boolean unreachable;

  /** The faults that can hit a write. */
  public enum Fault {
    /** The write is applied, but the response is lost. */
    RESPONSE_LOST,
    /** The write is applied, but there is no memory for the response. */
    NO_MEMORY,
    /** The outcome is unknown, and the write is applied much later. */
    EXECUTED_LATE,
    /** The write is definitely not applied. */
    REJECTED
  }

  public FaultyStore(ReplicatedStore store) {
    this.store = store;
  }

  /** The store with these faults. */
  public ReplicatedStore view() {
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            switch (method.getName()) {
              case "async" -> Proxies.of(AsyncStore.class, store.async(), this::async);
              case "kv" -> Proxies.of(KeyValueStore.class, store.kv(), this::blocking);
              case "txn" -> new FaultyTxn();
              case "cluster" ->
                  Proxies.of(
                      Cluster.class,
                      store.cluster(),
                      (m, a) ->
                          unreachable && m.getName().equals("leader")
                              ? Optional.empty()
                              : Proxies.call(store.cluster(), m, a));
              case "watch" -> {
                watches.incrementAndGet();
                yield store.watch();
              }
              default -> Proxies.call(store, method, args);
            });
  }

  /** Sets the faults of the next writes, in order. */
  public void next(Fault... injected) {
    faults.addAll(List.of(injected));
  }

  /** The next blocking transaction is applied, and then throws {@code injected}. */
  public void throwAfterNext(Error injected) {
    error.set(injected);
  }

  /** The number of watch requests. */
  public int watches() {
    return watches.get();
  }

  /** Simulates having no leader: all requests are rejected, including reads. */
  public void setUnreachable(boolean now) {
    unreachable = now;
  }

  /** Stops injecting faults. Delayed writes may still be applied. */
  public void heal() {
    unreachable = false;
    faults.clear();
  }

  /** Applies the delayed writes. */
  public void executeLate() {
    while (!late.isEmpty()) {
      late.poll().run();
    }
  }

  private Object async(Method method, Object[] args) throws Throwable {
    AsyncStore async = store.async();
    return switch (method.getName()) {
      case "txn" -> change(method, args, async, ((TxnRequest) args[0]).onlyReads());
      case "kv" ->
          Proxies.of(
              AsyncKeyValueStore.class,
              async.kv(),
              (m, a) -> change(m, a, async.kv(), !m.getName().equals("delete")));
      case "leases" ->
          Proxies.of(
              AsyncLeases.class, async.leases(), (m, a) -> change(m, a, async.leases(), true));
      default -> Proxies.call(async, method, args);
    };
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the future is the proxied call's return value
  private Object change(Method method, Object[] args, Object target, boolean onlyReads)
      throws Throwable {
    if (unreachable) {
      return CompletableFuture.failedFuture(new NoLeaderException());
    }
    Fault fault = onlyReads ? null : faults.poll();
    if (fault == null) {
      return Proxies.call(target, method, args);
    }
    switch (fault) {
      case RESPONSE_LOST -> Proxies.call(target, method, args);
      case NO_MEMORY -> {
        Proxies.call(target, method, args);
        return CompletableFuture.failedFuture(new OutOfMemoryError("as if"));
      }
      case EXECUTED_LATE -> late.add(() -> callQuietly(target, method, args));
      case REJECTED -> {
        return CompletableFuture.failedFuture(new NoLeaderException());
      }
    }
    return CompletableFuture.failedFuture(new IndeterminateException("a fault of the test"));
  }

  private Object blocking(Method method, Object[] args) throws Throwable {
    Object response = change(method, args, store.kv(), !method.getName().equals("delete"));
    if (response instanceof CompletableFuture<?> failed) {
      throw RequestFailures.asStoreException(failed.handle((none, failure) -> failure).join());
    }
    return response;
  }

  private static void callQuietly(Object target, Method method, Object[] args) {
    try {
      Proxies.call(target, method, args);
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }

  /** Commits through {@link AsyncStore#txn}, with the same faults. */
  private final class FaultyTxn implements Txn {
    private final List<Compare> compares = new ArrayList<>();
    private final List<Op> success = new ArrayList<>();
    private final List<Op> failure = new ArrayList<>();

    @Override
    public Txn when(Compare... added) {
      compares.addAll(List.of(added));
      return this;
    }

    @Override
    public Txn then(Op... added) {
      success.addAll(List.of(added));
      return this;
    }

    @Override
    public Txn orElse(Op... added) {
      failure.addAll(List.of(added));
      return this;
    }

    @Override
    public TxnResult commit(UnaryOperator<TxnOptions> options) {
      TxnResult result =
          BlockingWaits.result(
              view().async().txn(new TxnRequest(compares, success, failure), options));
      Error thrown = error.getAndSet(null);
      if (thrown != null) {
        throw thrown;
      }
      return result;
    }
  }
}
