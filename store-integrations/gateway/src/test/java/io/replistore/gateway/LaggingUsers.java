package io.replistore.gateway;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.Proxies;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Two gateways on one store. The view that the second has of the users can be frozen, and then only
 * catches up when that gateway waits for it.
 */
final class LaggingUsers implements AutoCloseable {
  private final Served first;
  private final Served second;
  private volatile LiveView view;
  private volatile ViewSnapshot frozen;
  private volatile boolean hasOlderMembers;
  private volatile Runnable beforeWrite = () -> {};

  LaggingUsers(UnaryOperator<GatewayConfig.Builder> options) {
    first = AuthTest.open();
    GatewayConfig.Builder config = AuthTest.options(GatewayConfig.builder().listen("127.0.0.1:0"));
    EtcdGateway gateway = EtcdGateway.open(lagging(first.store()), options.apply(config).build());
    second = new Served(first.store(), gateway, Served.channel(gateway));
  }

  Served current() {
    return first;
  }

  Served lagging() {
    return second;
  }

  void freeze() {
    frozen = view.await(first.store().status().revision()).join();
  }

  /** Makes the second gateway's store behave as during a rolling upgrade. */
  void addOlderMember() {
    hasOlderMembers = true;
  }

  /** Runs {@code action} once, between the second gateway's last check and its next write. */
  void beforeNextWrite(Runnable action) {
    beforeWrite = action;
  }

  private ReplicatedStore lagging(ReplicatedStore store) {
    Watches watches =
        Proxies.of(
            Watches.class,
            store.watch(),
            (method, args) -> {
              Object result = Proxies.call(store.watch(), method, args);
              return result instanceof LiveView users ? lagging(users) : result;
            });
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            switch (method.getName()) {
              case "watch" -> watches;
              case "async" -> intercepted((AsyncStore) Proxies.call(store, method, args));
              default -> Proxies.call(store, method, args);
            });
  }

  private LiveView lagging(LiveView users) {
    view = users;
    return Proxies.of(
        LiveView.class,
        users,
        (method, args) -> {
          if (method.getName().equals("await")) {
            frozen = null;
          }
          ViewSnapshot old = frozen;
          return old != null && method.getName().equals("snapshot")
              ? old
              : Proxies.call(users, method, args);
        });
  }

  interface OfMember extends AsyncStore, MemberExtensions {}

  private AsyncStore intercepted(AsyncStore store) {
    AsyncLeases leases =
        Proxies.of(
            AsyncLeases.class,
            store.leases(),
            (method, args) -> intercept(store.leases(), method, args));
    AsyncKeyValueStore kv =
        Proxies.of(
            AsyncKeyValueStore.class,
            store.kv(),
            (method, args) -> intercept(store.kv(), method, args));
    return Proxies.of(
        OfMember.class,
        store,
        (method, args) ->
            switch (method.getName()) {
              case "leases" -> leases;
              case "kv" -> kv;
              case "when" ->
                  MemberExtensions.of(store)
                      .when((WriteCondition) args[0])
                      .filter(view -> !hasOlderMembers)
                      .map(this::intercepted);
              default -> intercept(store, method, args);
            });
  }

  private Object intercept(Object target, Method method, Object[] args) throws Throwable {
    if (List.of("put", "delete", "txn", "compact", "grant", "revoke").contains(method.getName())) {
      Runnable action = beforeWrite;
      beforeWrite = () -> {};
      // Outside of the gRPC call that is being served, whose deadline and thread it would use.
      CompletableFuture.runAsync(action, task -> new Thread(task).start()).join();
    }
    return Proxies.call(target, method, args);
  }

  @Override
  public void close() {
    second.channel().shutdownNow();
    second.gateway().close();
    first.close();
  }
}
