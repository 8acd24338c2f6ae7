package io.replistore.conformance;

import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Injects a fault into a store to check that the tests detect it. */
final class Saboteur {
  private Saboteur() {}

  /** Wraps the store so that the method {@code name} throws a different exception. */
  static StoreUnderTest throwing(
      StoreUnderTest store, String name, UnaryOperator<RuntimeException> fault) {
    return proxy((method, args) -> {
      try {
        return call(store, method, args);
      } catch (RuntimeException e) {
        throw method.getName().equals(name) ? fault.apply(e) : e;
      }
    });
  }

  /** Wraps the store so that watch signals pass through {@code fault}. */
  static StoreUnderTest signalling(
      StoreUnderTest store, BiConsumer<WatchSignal, WatchListener> fault) {
    return proxy((method, args) -> {
      if (method.getName().equals("watch")) {
        WatchListener listener = (WatchListener) args[2];
        args[2] = (WatchListener) signal -> fault.accept(signal, listener);
      }
      return call(store, method, args);
    });
  }

  private interface Handler {
    @Nullable Object handle(Method method, @Nullable Object[] args);
  }

  private static StoreUnderTest proxy(Handler handler) {
    return (StoreUnderTest)
        Proxy.newProxyInstance(
            Saboteur.class.getClassLoader(),
            new Class<?>[] {StoreUnderTest.class},
            (proxy, method, args) -> handler.handle(method, args));
  }

  private static @Nullable Object call(
      StoreUnderTest store, Method method, @Nullable Object[] args) {
    try {
      return method.invoke(store, args);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError(e);
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }
}
