package io.replistore.spring.internal.config;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.TextPrefix;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.config.RejectionText;
import io.replistore.core.internal.recipes.config.StoreConfig;
import io.replistore.spring.StorePropertiesChanged;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Keeps the keys under {@code replistore.config.prefix} in the {@code Environment}.
 *
 * <p>The store is a bean, so it cannot be read when {@code spring.config.import} is. As a {@link
 * BeanFactoryInitializer}, this opens it just before Spring creates the ordinary singletons.
 * Changes are applied only once those exist, so all of them start with the same values.
 */
public final class StorePropertySource
    implements BeanFactoryInitializer<ListableBeanFactory>,
        SmartInitializingSingleton,
        DisposableBean {
  public static final String BEAN = "replistorePropertySource";
  public static final String PREFIX = "replistore.config.prefix";

  private static final Log log = Slf4jLog.of(StorePropertySource.class);
  private static final int NAMES_MAX = 100;
  private static final long APPLY_MILLIS_MAX = 1_000;

  private final ConfigurableApplicationContext context;
  private final LiveViews live;
  private final EarlyReaders early;
  private final StorePropertiesReader reader;
  private final LogLevels logLevels;
  private final ConfigView<Map<String, Object>> view;
  private final CompletableFuture<Void> ready;

  @GuardedBy("this")
  private final StaleProperties stale;

  /** Null if no valid values were known at the start. */
  @GuardedBy("this")
  private @Nullable ObservedStart start;

  /** What the environment has. */
  @GuardedBy("this")
  private ConfigVersion<Map<String, Object>> applied = new ConfigVersion<>(Map.of(), Revision.ZERO);

  /** The last version that has reached all beans. */
  @GuardedBy("this")
  private ConfigVersion<Map<String, Object>> inEffect = applied;

  /** What the beans were created with, until the cluster's values are known. */
  @GuardedBy("this")
  private @Nullable Map<String, Object> provisional;

  private volatile Staleness staleness = new Staleness(List.of(), false);

  private volatile Progress progress =
      new Progress(Map.of(), PropertySettings.Use.of(Map.of()), new CompletableFuture<>());

  /**
   * For operators, who must not wait for a refresh that hangs.
   *
   * @param replaced completes when there is a newer one
   */
  private record Progress(
      Map<String, Object> stored, PropertySettings.Use use, CompletableFuture<Void> replaced) {}

  /** The properties whose stored values have not reached all beans. */
  public record Staleness(List<String> names, boolean needsAttention) {}

  public StorePropertySource(
      String prefix, ConfigurableApplicationContext context, LiveViews live) {
    this.context = context;
    this.live = live;
    this.early = EarlyReads.end(context.getEnvironment()); // before the checks read anything
    this.reader =
        new StorePropertiesReader(
            TextPrefix.completed(prefix), context, live.binding(), early, this::useOf);
    this.logLevels = new LogLevels(context);
    this.view = live.open(prefix, reader, reader::relax, true);
    this.ready = view.ready();
    this.stale = new StaleProperties(context, reader.beans());
  }

  /**
   * Puts {@code source} below environment variables, so that an operator can override a stored
   * value, and above the configuration files. Each version is a new, immutable source, so Spring's
   * caches of property names cannot go stale.
   */
  static void put(MutablePropertySources sources, PropertySource<?> source) {
    if (sources.contains(StoredProperties.SOURCE_NAME)) {
      sources.replace(StoredProperties.SOURCE_NAME, source);
    } else if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
      sources.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, source);
    } else {
      sources.addFirst(source);
    }
  }

  @Override
  public synchronized void initialize(ListableBeanFactory beans) {
    early.onOpened(reader.beans(), bean -> context.getBeanFactory().containsSingleton(bean.name()));
    boolean isCurrent = isCurrent();
    Optional<ConfigVersion<Map<String, Object>>> found = ConfigStartup.current(view);
    if (found.isPresent() && view instanceof StoreConfig<Map<String, Object>> config) {
      start = new ObservedStart(context, config, reader);
      found = Optional.of(start.stored());
      start.begin();
    }
    ConfigVersion<Map<String, Object>> stored = found.orElse(applied);
    updateEnvironment(stored);
    provisional = isCurrent ? null : applied.value();
    report(stored);
  }

  @Override
  public void afterSingletonsInstantiated() {
    live.track(view, revision -> view.await(revision).thenRun(this::refresh));
    view.addListener(now -> refresh());
    CompletableFuture<Void> _ = ready.thenRun(this::refresh);
    refresh();
  }

  private boolean isCurrent() {
    return ready.isDone() && !ready.isCompletedExceptionally();
  }

  /** Holds the lock while notifying, so that events are in order and {@code await} covers them. */
  private synchronized void refresh() {
    boolean isCurrent = isCurrent();
    Map<String, Object> before = applied.value();
    ConfigVersion<Map<String, Object>> stored = ConfigStartup.current(view).orElse(applied);
    Set<String> corrected = new HashSet<>(fallbacks());
    Set<String> changed = updateEnvironment(stored);
    corrected.removeAll(fallbacks());
    if (!changed.isEmpty()) {
      StoredInputs old = reader.inputs(before);
      StoredInputs now = reader.inputs(applied.value());
      stale.refresh(changed, old, now);
      stale.onMissed(corrected::contains, old, now);
    }
    if (provisional != null && isCurrent) {
      if (!provisional.equals(applied.value())) {
        stale.onMissed(name -> true, reader.inputs(provisional), reader.inputs(applied.value()));
      }
      provisional = null;
    }
    report(stored);
    if (!changed.isEmpty()) {
      context.publishEvent(new StorePropertiesChanged(changed));
    }
  }

  @GuardedBy("this")
  private Set<String> fallbacks() {
    return start == null ? Set.of() : start.fallbacks();
  }

  /** Returns the names of the properties that have changed. */
  @GuardedBy("this")
  private Set<String> updateEnvironment(ConfigVersion<Map<String, Object>> stored) {
    Map<String, Object> before = applied.value();
    applied = start == null ? stored : start.withFallbacks(stored);
    Map<String, Object> after = applied.value();
    Set<String> changed = StoredInputs.changedNames(before, after);
    if (!changed.isEmpty()) {
      put(context.getEnvironment().getPropertySources(), reader.source(after));
      logLevels.change(
          LogLevels.read(reader.binderWith(before)), LogLevels.read(reader.binderWith(after)));
      live.resolvePlaceholders();
    }
    return changed;
  }

  @GuardedBy("this")
  private void report(ConfigVersion<Map<String, Object>> stored) {
    Staleness now =
        new Staleness(stale.names().stream().limit(NAMES_MAX).toList(), stale.needAttention());
    if (now.names().isEmpty()) {
      inEffect = applied;
    } else if (now.needsAttention() && !now.equals(staleness)) {
      log.warn(
          "beans lack stored values; check the values, and restart this instance properties={}",
          RejectionText.of(now.names().toString()));
    }
    staleness = now;
    Progress before = progress;
    progress =
        new Progress(
            stored.value(),
            new PropertySettings.Use(
                applied.value(), inEffect.value(), stale.values(), fallbacks()),
            new CompletableFuture<>());
    before.replaced().complete(null);
    if (view instanceof StoreConfig<Map<String, Object>> config) {
      config
          .status()
          .reportUse(
              inEffect,
              !now.names().isEmpty(),
              start == null || fallbacks().isEmpty()
                  ? null
                  : new ConfigRejection(
                      stored.revision(), new IllegalArgumentException(start.reason())));
    }
  }

  /** Waits briefly if the view is ahead of the environment. */
  private PropertySettings.Use useOf(Map<String, Object> stored) {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(APPLY_MILLIS_MAX);
    try {
      for (Progress now = progress; !now.stored().equals(stored); now = progress) {
        now.replaced().get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      // The values that the environment lacks are reported as pending.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return progress.use();
  }

  /** Never blocks. */
  public Staleness staleness() {
    return staleness;
  }

  @Override
  public void destroy() {
    view.close();
  }
}
