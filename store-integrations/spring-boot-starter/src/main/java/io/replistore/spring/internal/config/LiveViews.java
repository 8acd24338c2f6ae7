package io.replistore.spring.internal.config;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.TextPrefix;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.recipes.config.RequiredConfigReader;
import io.replistore.spring.internal.config.ConfigStartup.CorrectableException;
import io.replistore.spring.internal.config.binding.BoundValues;
import io.replistore.spring.internal.config.binding.ListGaps;
import io.replistore.spring.internal.config.binding.PropertyBinding;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;

/** The open configuration views of an application, each bound with Spring's rules. */
public final class LiveViews {
  private static final String ROOT = "live";

  private final Coordination coordination;

  /** For each open view, a function that waits until it has applied a revision. */
  private final Set<Function<Revision, CompletableFuture<Void>>> followers =
      ConcurrentHashMap.newKeySet();

  /** For each open view, an action that resolves its placeholders again. */
  private final Set<Runnable> resolvers = ConcurrentHashMap.newKeySet();

  private volatile @Nullable ConfigurableApplicationContext context;

  /** Created on first use, when the beans that it needs can be looked up. */
  private volatile @Nullable Tools tools;

  private record Tools(
      ConfigurableApplicationContext context, PropertyBinding binding, ConfigStartup startup) {}

  public LiveViews(Coordination coordination) {
    this.coordination = coordination;
  }

  public void setApplicationContext(ApplicationContext applicationContext) {
    if (applicationContext instanceof ConfigurableApplicationContext configurable) {
      context = configurable;
    }
  }

  public <T> ConfigView<T> view(String prefix, Class<T> type, boolean isRequired) {
    Tools with = tools();
    Function<Binder, T> creator = with.binding().creator(ROOT, type);
    PropertySources environment = with.context().getEnvironment().getPropertySources();
    boolean hasPropertySource = with.context().containsBean(StorePropertySource.BEAN);
    LiveSettings settings = new LiveSettings(ROOT, type, with.binding());
    AtomicBoolean hasPlaceholders = new AtomicBoolean();
    Set<String> warnings = ConcurrentHashMap.newKeySet();
    BiFunction<StoredProperties, ConfigValues, T> bind =
        (stored, values) -> {
          hasPlaceholders.compareAndSet(false, stored.hasPlaceholders());
          Set<String> read = new HashSet<>();
          PropertySource<?> source = with.binding().decrypted(stored.recording(read));
          BoundValues bound = new BoundValues(environment);
          try {
            T value = creator.apply(with.binding().binder(List.of(source), bound));
            stored.warn(read::contains, warnings);
            Predicate<String> isRead = name -> read.contains(name) && !stored.isSkippedFile(name);
            stored.report(
                values,
                entry -> !isRead.test(entry.property()),
                Set::of,
                () -> settings.of(stored, Optional.of(value), isRead));
            return value;
          } catch (BindException e) {
            ListGaps.rethrowGap(e);
            stored.report(
                values,
                entry -> false,
                Set::of,
                () -> settings.of(stored, Optional.empty(), name -> true));
            RuntimeException rejection = StoredProperties.rejection(stored.explain(e, bound));
            // The property source cannot check its values against views that open after it.
            throw hasPropertySource && stored.hasPlaceholders()
                ? new CorrectableException("with placeholders resolved", rejection)
                : rejection;
          }
        };
    ConfigReader<T> reader =
        values ->
            ListGaps.closing(
                new StoredProperties(TextPrefix.completed(prefix), values, ROOT + "."),
                stored -> bind.apply(stored, values));
    ConfigView<T> view =
        open(
            prefix,
            isRequired ? (RequiredConfigReader<T>) reader::read : reader,
            () -> false,
            false);
    Runnable resolver =
        () -> {
          if (hasPropertySource && hasPlaceholders.get()) {
            ConfigStartup.reread(view);
          }
        };
    resolvers.add(resolver);
    whenClosed(view, () -> resolvers.remove(resolver));
    resolver.run(); // the environment may have changed while the view was opening
    track(view, view::await);
    return view;
  }

  /** Updates the views whose values have placeholders, after the environment has changed. */
  void resolvePlaceholders() {
    resolvers.forEach(Runnable::run);
  }

  /** Completes when all views have accepted or rejected the writes up to {@code revision}. */
  public CompletableFuture<Void> await(Revision revision) {
    return CompletableFuture.allOf(
        followers.stream().map(one -> one.apply(revision)).toArray(CompletableFuture<?>[]::new));
  }

  <T> ConfigView<T> open(
      String prefix, ConfigReader<T> reader, BooleanSupplier relax, boolean needsCurrent) {
    return tools().startup().open(coordination, prefix, reader, relax, needsCurrent);
  }

  PropertyBinding binding() {
    return tools().binding();
  }

  /** Includes {@code follower} in {@link #await} until {@code view} is closed. */
  <T> void track(ConfigView<T> view, Function<Revision, CompletableFuture<Void>> follower) {
    // The view's listeners learn that it is closed a moment after its owner has closed it.
    Function<Revision, CompletableFuture<Void>> whileOpen =
        revision -> follower.apply(revision).exceptionallyCompose(LiveViews::unlessClosed);
    followers.add(whileOpen);
    whenClosed(view, () -> followers.remove(whileOpen));
  }

  private static <T> void whenClosed(ConfigView<T> view, Runnable action) {
    view.addListener(
        new ConfigListener<>() {
          @Override
          public void onChanged(ConfigVersion<T> now) {}

          @Override
          public void onClosed(@Nullable StoreException failure) {
            action.run();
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
          Objects.requireNonNullElseGet(context, LiveViews::emptyContext);
      Settings settings =
          beans
              .getBeanProvider(Settings.class)
              .getIfAvailable(
                  () -> Settings.none(StoreKind.RAFT).with(StarterOptions.CONFIG_FAIL_FAST, false));
      ConfigStartup startup =
          new ConfigStartup(
              settings.get(Options.REQUEST_TIMEOUT),
              settings.get(StarterOptions.CONFIG_FAIL_FAST),
              settings.mode() == StoreKind.CLIENT,
              ConfigOptions.DEFAULT.historyVersions(
                  settings.get(StarterOptions.CONFIG_HISTORY_VERSIONS)));
      known = new Tools(beans, new PropertyBinding(beans), startup);
      tools = known;
    }
    return known;
  }

  private static ConfigurableApplicationContext emptyContext() {
    GenericApplicationContext empty = new GenericApplicationContext();
    empty.getBeanFactory().setConversionService(new ApplicationConversionService());
    empty.refresh();
    return empty;
  }
}
