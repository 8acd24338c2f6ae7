package io.replistore.gateway;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.lease.Leases;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/** Makes a store reject the list of its leases, as it does when there are millions. */
public final class TooManyLeases {
  private TooManyLeases() {}

  public static ReplicatedStore in(ReplicatedStore store) {
    Leases leases =
        replace(
            Leases.class,
            store.leases(),
            "list",
            () -> {
              throw new ResponseTooLargeException(1, 2);
            });
    return replace(ReplicatedStore.class, store, "leases", () -> leases);
  }

  private static <T> T replace(Class<T> type, T target, String name, Supplier<Object> result) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getName().equals(name) ? result.get() : method.invoke(target, arguments)));
  }
}
