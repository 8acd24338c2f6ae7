package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Leases;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A store in which a test intercepts single calls, to place a fault or a concurrent write between
 * two steps of a recipe. A call is named by its path, such as {@code kv.get}, {@code txn.commit} or
 * {@code async.leases.grant}. Each step of the script applies to one call, in the order in which
 * the steps were added.
 */
public final class ScriptedStore {
  private static final Set<Class<?>> FACETS =
      Set.of(
          KeyValueStore.class,
          Txn.class,
          Watches.class,
          LiveView.class,
          Leases.class,
          Cluster.class,
          AsyncStore.class,
          AsyncKeyValueStore.class,
          AsyncLeases.class);

  private final ReplicatedStore view;
  private final Map<String, Queue<Step>> steps = new ConcurrentHashMap<>();
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();
  private final Map<Watcher, WatchListener> watchers = new ConcurrentHashMap<>();
  private final Queue<Runnable> heldSignals = new ConcurrentLinkedQueue<>();
  private volatile boolean holdsSignals;
  private volatile boolean hasLeader = true;

  private interface Step {
    Object on(Call call) throws Throwable;
  }

  private record Call(Object target, Method method, Object[] args) {
    Object proceed() throws Throwable {
      return Proxies.call(target, method, args);
    }

    Object fail(Throwable failure) throws Throwable {
      if (method.getReturnType() == CompletableFuture.class) {
        return CompletableFuture.failedFuture(failure);
      }
      throw failure;
    }
  }

  ScriptedStore(ReplicatedStore store) {
    view = intercept(ReplicatedStore.class, store, "");
  }

  /** The store that follows this script. */
  public ReplicatedStore view() {
    return view;
  }

  /** The next call runs normally. */
  public void pass(String name) {
    add(name, Call::proceed);
  }

  public void before(String name, Runnable action) {
    add(
        name,
        call -> {
          action.run();
          return call.proceed();
        });
  }

  /** Runs {@code action} when the next call has taken effect, but has not returned. */
  public void after(String name, Runnable action) {
    add(
        name,
        call -> {
          Object result = call.proceed();
          action.run();
          return result;
        });
  }

  /** The next call fails without an effect. */
  public void reject(String name, Throwable failure) {
    add(name, call -> call.fail(failure));
  }

  /** The next call takes effect, but its outcome is unknown. */
  public void loseResponse(String name) {
    add(
        name,
        call -> {
          call.proceed();
          return call.fail(new IndeterminateException("the response is lost"));
        });
  }

  /** The outcome of the next call is unknown, and it takes effect when the returned task runs. */
  public Runnable delayRequest(String name) {
    AtomicReference<Call> delayed = new AtomicReference<>();
    add(
        name,
        call -> {
          delayed.set(call);
          return call.fail(new IndeterminateException("the request is delayed"));
        });
    return () -> assertThatCode(delayed.get()::proceed).doesNotThrowAnyException();
  }

  /**
   * The next asynchronous call takes effect, but responds or fails only with the returned future.
   */
  public CompletableFuture<Void> delayResponse(String name) {
    CompletableFuture<Void> arrival = new CompletableFuture<>();
    add(
        name,
        call ->
            arrival.thenCombine((CompletableFuture<?>) call.proceed(), (none, result) -> result));
    return arrival;
  }

  public int count(String name) {
    return counts.getOrDefault(name, 0);
  }

  /** Changes only what {@link Cluster#leader} reports. */
  public void setHasLeader(boolean now) {
    hasLeader = now;
  }

  /** Watchers lag until {@link #deliverSignals}. Views are not affected. */
  public void holdSignals() {
    holdsSignals = true;
  }

  public void deliverSignals() {
    while (!heldSignals.isEmpty()) {
      heldSignals.remove().run();
    }
    holdsSignals = false;
  }

  /** Ends the open watchers with {@code last}. Signals that were held are lost. */
  public void endWatchers(WatchSignal last) {
    Map<Watcher, WatchListener> open = new HashMap<>(watchers);
    open.keySet().removeIf(Watcher::isEnded);
    assertThat(open).as("open watchers").isNotEmpty();
    holdsSignals = true;
    open.keySet().forEach(Watcher::close);
    heldSignals.clear();
    holdsSignals = false;
    open.values().forEach(listener -> listener.onSignal(last));
  }

  /** A step that is left over means that the test has missed the case that it describes. */
  void assertPlayed() {
    steps.forEach((name, left) -> assertThat(left).as("steps left for " + name).isEmpty());
  }

  private void add(String name, Step step) {
    stepsOf(name).add(step);
  }

  private Queue<Step> stepsOf(String name) {
    return steps.computeIfAbsent(name, any -> new ConcurrentLinkedQueue<>());
  }

  private <T> T intercept(Class<T> type, Object target, String path) {
    return Proxies.of(
        type,
        type.cast(target),
        (method, args) -> {
          String name = path + method.getName();
          Call call = new Call(target, method, args);
          Object result =
              switch (name) {
                case "watch.watch" -> watch(name, call);
                case "cluster.leader" -> hasLeader ? call.proceed() : Optional.empty();
                default -> play(name, call);
              };
          Class<?> returned = method.getReturnType();
          return FACETS.contains(returned)
              ? intercept(returned, result, returned == type ? path : name + ".")
              : result;
        });
  }

  private Object play(String name, Call call) throws Throwable {
    counts.merge(name, 1, Integer::sum);
    Step step = stepsOf(name).poll();
    return step == null ? call.proceed() : step.on(call);
  }

  private Watcher watch(String name, Call call) throws Throwable {
    int last = call.args.length - 1;
    WatchListener listener = (WatchListener) call.args[last];
    WatchListener lagging =
        signal -> {
          if (holdsSignals) {
            heldSignals.add(() -> listener.onSignal(signal));
          } else {
            listener.onSignal(signal);
          }
        };
    call.args[last] = lagging;
    Watcher watcher = (Watcher) play(name, call);
    watchers.put(watcher, listener);
    return watcher;
  }
}
