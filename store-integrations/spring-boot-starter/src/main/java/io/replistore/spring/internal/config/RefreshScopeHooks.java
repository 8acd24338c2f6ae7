package io.replistore.spring.internal.config;

import java.lang.reflect.Modifier;
import java.util.function.BiFunction;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Intercepts two steps of Spring Cloud's refresh scope for which Spring has no callback. Does
 * nothing if the application has no such scope.
 */
record RefreshScopeHooks(ConfigurableApplicationContext context) {
  private static final String NAME = "refresh";

  /** The scope without its proxy, which has only the interfaces of a final class; null if none. */
  @Nullable Object scope() {
    Scope registered = context.getBeanFactory().getRegisteredScope(NAME);
    Object target = registered == null ? null : AopProxyUtils.getSingletonTarget(registered);
    return target == null ? registered : target;
  }

  /** Passes the name and the factory of each instance that the scope creates to {@code creator}. */
  void createWith(BiFunction<String, ObjectFactory<?>, Object> creator) {
    Scope scope = context.getBeanFactory().getRegisteredScope(NAME);
    if (scope == null) {
      return;
    }
    MethodInterceptor decorate =
        call -> {
          Object[] arguments = call.getArguments();
          if (call.getMethod().getName().equals("get")
              && arguments.length == 2
              && arguments[0] instanceof String name
              && arguments[1] instanceof ObjectFactory<?> factory) {
            return scope.get(name, () -> creator.apply(name, factory));
          }
          return call.proceed();
        };
    ProxyFactory proxy = new ProxyFactory(scope);
    // Spring Cloud finds the scope by its class, to exclude its beans from rebinding.
    proxy.setProxyTargetClass(!Modifier.isFinal(scope.getClass().getModifiers()));
    proxy.addAdvice(decorate);
    context.getBeanFactory().registerScope(NAME, (Scope) proxy.getProxy(context.getClassLoader()));
  }

  /**
   * Runs {@code action} if a listener of the scope's event throws, which skips the later listeners.
   * Call it only after the start, at which the scope compares its context by identity.
   */
  void onListenerFailure(Runnable action) {
    if (context.getBeanFactory().getRegisteredScope(NAME)
        instanceof ApplicationContextAware scope) {
      MethodInterceptor observe =
          call -> {
            try {
              return call.proceed();
            } catch (Throwable e) {
              if (call.getMethod().getName().equals("publishEvent")) {
                action.run();
              }
              throw e;
            }
          };
      ProxyFactory proxy = new ProxyFactory(ConfigurableApplicationContext.class, observe);
      proxy.setTarget(context);
      scope.setApplicationContext(
          (ConfigurableApplicationContext) proxy.getProxy(context.getClassLoader()));
    }
  }
}
