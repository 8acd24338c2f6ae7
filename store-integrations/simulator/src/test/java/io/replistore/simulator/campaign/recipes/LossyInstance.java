package io.replistore.simulator.campaign.recipes;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Leases;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.simulator.campaign.Dice;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * One application instance on a shared in-memory store, with its own name, session and threads. Its
 * transactions can be rejected or lose their responses, so recipes meet the faults of a cluster at
 * a small part of the cost.
 */
public class LossyInstance implements AutoCloseable {
  /** The interfaces whose methods send requests, or lead to those that do. */
  private static final Set<Class<?>> PARTS =
      Set.of(
          RecipeStore.class,
          Cluster.class,
          Txn.class,
          AsyncStore.class,
          KeyValueStore.class,
          AsyncKeyValueStore.class,
          Leases.class,
          AsyncLeases.class);

  final String name;
  public final Coordination recipes;

  private final Dice dice;
  private final SessionRegistry registry;
  private final SystemTicker ticker = new SystemTicker("instance-timer");
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile int faultOneIn;
  private volatile boolean isDisconnected;
  private volatile Duration unreachableUntil = Duration.ZERO;

  @SuppressWarnings("this-escape") // The proxy calls no method that a subclass overrides.
  public LossyInstance(Dice dice, ReplicatedStore shared, String name) {
    this.dice = dice;
    this.name = name;
    RecipeStore store = (RecipeStore) lossy(RecipeStore.class, RecipeStores.of(shared));
    registry = new SessionRegistry(store, TestContexts.threaded(threads, ticker));
    recipes = new Recipes(registry).over(shared, store);
  }

  /** From now on, one in {@code transactions} fails; none for 0. */
  void failOneIn(int transactions) {
    faultOneIn = transactions;
  }

  /**
   * Rejects all further requests, so that the others see a crash. Its threads keep running, as
   * those of a partitioned process do.
   */
  void disconnect() {
    isDisconnected = true;
  }

  /** All requests fail for {@code time}. Some of its transactions are applied nevertheless. */
  void loseConnectionFor(Duration time) {
    unreachableUntil = dice.simulation().elapsed().plus(time);
  }

  boolean isUnreachable() {
    return isDisconnected || dice.simulation().elapsed().compareTo(unreachableUntil) < 0;
  }

  boolean isDisconnected() {
    return isDisconnected;
  }

  /** The text of its alarm {@code RECIPE_BLOCKED}; empty without one. */
  String alarm() {
    return registry.blocked().describe();
  }

  private Object lossy(Class<?> type, Object real) {
    return Proxies.of(type, real, (method, args) -> call(real, method, args));
  }

  private Object call(Object real, Method method, Object[] args) throws Throwable {
    Class<?> result = method.getReturnType();
    if (PARTS.contains(result)) {
      return lossy(result, Proxies.call(real, method, args));
    }
    if (real instanceof Cluster || method.getDeclaringClass() == RecipeStore.class) {
      return method.getName().equals("self") ? MemberId.of(name) : Proxies.call(real, method, args);
    }
    boolean isTxn = real instanceof Txn || method.getName().equals("txn");
    boolean fails = isUnreachable() || (isTxn && faultOneIn > 0 && dice.oneIn(faultOneIn));
    if (isDisconnected || (fails && (!isTxn || dice.oneIn(3)))) {
      return fail(method, new NoLeaderException());
    }
    if (!fails) {
      return Proxies.call(real, method, args);
    }
    if (!dice.oneIn(3)) {
      var _ = Proxies.call(real, method, args);
    }
    return fail(method, new IndeterminateException("the request or its response was lost"));
  }

  private static Object fail(Method method, RuntimeException failure) {
    if (method.getReturnType() == CompletableFuture.class) {
      return CompletableFuture.failedFuture(failure);
    }
    throw failure;
  }

  @Override
  public void close() {
    registry.close();
    ticker.close();
    threads.shutdown();
  }
}
