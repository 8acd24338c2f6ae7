package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.CompactOptions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/**
 * Accesses a store through a namespace. Compaction and close affect the whole store, so they go to
 * the underlying store.
 */
final class NamespaceUnderTest {
  private NamespaceUnderTest() {}

  static StoreUnderTest blocking(ReplicatedStore store, Bytes prefix) {
    return of(store, new ApiStore(store.namespace(prefix)));
  }

  static StoreUnderTest async(ReplicatedStore store, Bytes prefix) {
    return of(store, new AsyncApiStore(store.namespace(prefix)));
  }

  private static StoreUnderTest of(ReplicatedStore store, StoreUnderTest part) {
    return (StoreUnderTest)
        Proxy.newProxyInstance(
            NamespaceUnderTest.class.getClassLoader(),
            new Class<?>[] {StoreUnderTest.class},
            (proxy, method, args) -> {
              switch (method.getName()) {
                case "compact":
                  return store.kv().compact((Revision) args[0], CompactOptions::physically);
                case "close":
                  store.close();
                  return null;
                default:
                  try {
                    return method.invoke(part, args);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
              }
            });
  }
}
