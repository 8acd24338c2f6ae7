package io.replistore.core.internal.recipes;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** Creates interface proxies, so that a test can override individual calls. */
public final class Proxies {
  private Proxies() {}

  /** Handles an intercepted call. */
  @FunctionalInterface
  public interface Call {
    /** Returns the call's result, or throws its exception. */
    Object on(Method method, Object[] args) throws Throwable;
  }

  /** An object whose calls all go to {@code call}. */
  public static <T> T of(Class<T> type, Object target, Call call) {
    InvocationHandler handler =
        (self, method, args) -> {
          if (method.getDeclaringClass() != Object.class) {
            return call.on(method, args);
          }
          boolean equalsItself = method.getName().equals("equals") && args[0] == self;
          return equalsItself ? Boolean.TRUE : call(target, method, args);
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Calls {@code target} itself. */
  public static Object call(Object target, Method method, Object[] args) throws Throwable {
    try {
      return method.invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
