package io.replistore.spring;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;
import org.springframework.util.ReflectionUtils;

/**
 * Binds configurations in the store to the application's own types, by the same rules as
 * {@code @ConfigurationProperties}: relaxed names, default values, converters, placeholders and
 * {@code @Validated}. A slash in a key separates nested properties, and white space around a value
 * is ignored. The result follows the store while the application runs.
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
 */
public final class LiveConfigurations implements ApplicationContextAware {
  private static final String ROOT = "live";

  private final Coordination coordination;

  /** For each open view, a function that waits until it has applied a revision. */
  private final Set<Function<Revision, CompletableFuture<Void>>> followers =
      ConcurrentHashMap.newKeySet();

  private volatile @Nullable ConfigurableApplicationContext context;

  /** Created on first use, when the beans that it needs can be looked up. */
  private volatile @Nullable Tools tools;

  private record Tools(
      ConfigurableApplicationContext context, PropertyBinding binding, ConfigStartup startup) {}

  /** Creates one for the store of {@code coordination}. */
  public LiveConfigurations(Coordination coordination) {
    this.coordination = coordination;
  }

  @Override
  public void setApplicationContext(ApplicationContext applicationContext) {
    if (applicationContext instanceof ConfigurableApplicationContext configurable) {
      context = configurable;
    }
  }

  /**
   * An object whose methods always return the current configuration. To read several values that
   * belong together, use {@link #view}.
   *
   * @param prefix of the keys in the store; the rest of a key is the name of a property
   * @param type an interface
   * @param values the class to bind, usually a record that implements the interface
   * @throws IllegalStateException as {@link #view} does
   */
  public <T> T bean(String prefix, Class<T> type, Class<? extends T> values) {
    ConfigView<? extends T> view = view(prefix, values);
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
   * The configuration below {@code prefix}, with listeners and validated changes. As a bean it is
   * closed by Spring. If this member has no data yet, or no valid configuration, the call waits up
   * to {@code replistore.request-timeout} for the cluster.
   *
   * @throws IllegalStateException if the stored values are invalid and no earlier valid ones are
   *     known, unless {@code replistore.config.fail-fast} is false
   */
  public <T> ConfigView<T> view(String prefix, Class<T> type) {
    Tools with = tools();
    Function<Binder, T> creator = with.binding().creator(ROOT, type);
    PropertySources placeholders = with.context().getEnvironment().getPropertySources();
    ConfigView<T> view =
        open(
            prefix,
            values -> {
              StoredProperties stored = new StoredProperties(prefix, values, ROOT + ".");
              PropertySource<?> source = new MapPropertySource(prefix, stored.asMap());
              try {
                return creator.apply(with.binding().binder(List.of(source), placeholders));
              } catch (BindException e) {
                throw stored.explain(e);
              }
            });
    track(view, view::await);
    return view;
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
    return CompletableFuture.allOf(
        followers.stream().map(one -> one.apply(revision)).toArray(CompletableFuture<?>[]::new));
  }

  <T> ConfigView<T> open(String prefix, ConfigReader<T> reader) {
    return tools().startup().open(coordination, prefix, reader);
  }

  PropertyBinding binding() {
    return tools().binding();
  }

  /** Includes {@code follower} in {@link #await} until {@code view} is closed. */
  <T> void track(ConfigView<T> view, Function<Revision, CompletableFuture<Void>> follower) {
    // The view's listeners learn that it is closed a moment after its owner has closed it.
    Function<Revision, CompletableFuture<Void>> whileOpen =
        revision -> follower.apply(revision).exceptionallyCompose(LiveConfigurations::unlessClosed);
    followers.add(whileOpen);
    view.addListener(
        new ConfigListener<>() {
          @Override
          public void onChanged(ConfigVersion<T> now) {}

          @Override
          public void onClosed(@Nullable StoreException failure) {
            followers.remove(whileOpen);
          }
        });
  }

  private static CompletableFuture<Void> unlessClosed(Throwable failure) {
    return NestedExceptionUtils.getMostSpecificCause(failure) instanceof StoreClosedException
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(failure);
  }

  /** Takes no lock, because it creates beans; a race only builds them twice. */
  private Tools tools() {
    Tools known = tools;
    if (known == null) {
      ConfigurableApplicationContext beans =
          Objects.requireNonNullElseGet(context, LiveConfigurations::emptyContext);
      ReplistoreProperties properties =
          beans.getBeanProvider(ReplistoreProperties.class).getIfAvailable();
      ConfigStartup startup =
          properties == null
              ? new ConfigStartup(Duration.ofSeconds(5), false)
              : new ConfigStartup(properties.requestTimeout(), properties.config().failFast());
      known = new Tools(beans, new PropertyBinding(beans), startup);
      tools = known;
    }
    return known;
  }

  private static ConfigurableApplicationContext emptyContext() {
    GenericApplicationContext empty = new GenericApplicationContext();
    empty.refresh();
    return empty;
  }
}
