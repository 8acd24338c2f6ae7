package io.replistore.spring;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.spring.internal.config.LiveViews;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.util.ReflectionUtils;

/**
 * Binds configurations in the store to the application's own types, by the same rules as
 * {@code @ConfigurationProperties}: relaxed names, default values, converters, placeholders and
 * {@code @Validated}. A slash in a key separates nested properties, and a value of a single line
 * loses its final line break. The result follows the store while the application runs.
 *
 * <p>The application's converters, validators and placeholders apply only if this object is a bean.
 *
 * <pre>{@code
 * interface Limits {
 *   int rate();
 * }
 *
 * record StoredLimits(@DefaultValue("100") int rate) implements Limits {}
 *
 * @Bean
 * Limits limits(LiveConfigurations live) {
 *   return live.bean("/config/limits/", Limits.class, StoredLimits.class);
 * }
 * }</pre>
 *
 * <p><b>Values.</b> If a placeholder names a stored property, the result follows that property too.
 * A list with a missing index is renumbered, and a value that is not UTF-8 causes a warning. With
 * Jasypt, values may have the form {@code ENC(...)}; a value that cannot be decrypted is passed on
 * unchanged, with a warning. The reason for a rejection masks stored values, in the application's
 * own messages from 4 characters on. If all keys are deleted and the defaults are invalid, a {@link
 * #bean} keeps its values through a restart, but a {@link #view} does not.
 *
 * <p><b>Startup.</b> If the cluster has no valid configuration, the start fails. In these cases the
 * application starts anyway, and calls of the bean throw:
 *
 * <ul>
 *   <li>There is no quorum.
 *   <li>No values are stored at all.
 *   <li>{@code replistore.config.fail-fast} is false.
 *   <li>The values have placeholders, and the store is a property source.
 * </ul>
 *
 * <p>A client without a usable endpoint fails to start. If {@code fail-fast} is false, it starts,
 * and calls of the bean throw until the values have loaded. A member that knows of a cluster but
 * has no data yet keeps waiting.
 */
public final class LiveConfigurations implements ApplicationContextAware {
  private final LiveViews views;

  /** Creates the configurations of the store of {@code coordination}. */
  public LiveConfigurations(Coordination coordination) {
    this.views = new LiveViews(coordination);
  }

  @Override
  public void setApplicationContext(ApplicationContext applicationContext) {
    views.setApplicationContext(applicationContext);
  }

  /**
   * An object whose methods always return the current configuration. To read several values that
   * belong together, use {@link #view}.
   *
   * @param prefix of the keys in the store; the rest of a key is the name of a property. A slash is
   *     appended if the prefix ends in a letter or a digit
   * @param type an interface
   * @param values the class to bind, usually a record that implements the interface
   * @throws IllegalStateException as {@link #view} does
   */
  @SuppressWarnings("ReferenceEquality")
  public <T> T bean(String prefix, Class<T> type, Class<? extends T> values) {
    ConfigView<? extends T> view = views.view(prefix, values, true);
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          // Its identity must not depend on the stored values.
          if (ReflectionUtils.isEqualsMethod(method)) {
            return proxy == arguments[0];
          }
          return ReflectionUtils.isHashCodeMethod(method)
              ? System.identityHashCode(proxy)
              : AopUtils.invokeJoinpointUsingReflection(view.value(), method, arguments);
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /**
   * The configuration of {@link #bean}, with listeners and validated changes. As a bean it is
   * closed by Spring. If this member has no valid configuration, the call waits up to {@code
   * replistore.request-timeout} for the cluster; a member that knows of a cluster waits until it
   * has data.
   *
   * @throws IllegalStateException if the stored values are invalid and no earlier valid ones are
   *     known, unless {@code replistore.config.fail-fast} is false
   */
  public <T> ConfigView<T> view(String prefix, Class<T> type) {
    return views.view(prefix, type, false);
  }

  /**
   * Completes when all live beans and views of this object, and the store's property source, have
   * accepted or rejected the writes up to {@code revision}.
   *
   * <pre>{@code
   * live.await(store.kv().put("/config/limits/rate", "200").revision()).join();
   * assertEquals(200, limits.rate());
   * }</pre>
   */
  public CompletableFuture<Void> await(Revision revision) {
    return views.await(revision);
  }

  LiveViews views() {
    return views;
  }
}
