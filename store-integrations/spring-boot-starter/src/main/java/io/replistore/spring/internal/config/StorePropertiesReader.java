package io.replistore.spring.internal.config;

import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.config.RequiredConfigReader;
import io.replistore.spring.internal.config.binding.BoundValues;
import io.replistore.spring.internal.config.binding.LifeCycles;
import io.replistore.spring.internal.config.binding.ListGaps;
import io.replistore.spring.internal.config.binding.PropertyBinding;
import io.replistore.spring.internal.config.binding.SetterTypes;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.validation.annotation.Validated;

/**
 * Validates the values of the store's property source. A value that fails a bean's binding would
 * otherwise stop every instance from starting, and with them the store in which to correct it. So
 * every {@code ConfigurationProperties} class and {@code Value} is bound on trial, as are the log
 * levels. Constructors and setters can have side effects, so a class is instantiated only if its
 * {@link StoredInputs} have changed, or at startup if it may require a deleted key, and never if it
 * {@linkplain LifeCycles needs cleanup}.
 *
 * <p>A trial can fail although the bean works, for example if a {@code Bean} method sets a required
 * property. Trials are therefore {@linkplain #relax relaxed}, but only if no known values pass
 * them.
 */
final class StorePropertiesReader implements RequiredConfigReader<Map<String, Object>> {
  private static final Log log = Slf4jLog.of(StorePropertiesReader.class);

  private final String prefix;
  private final MutablePropertySources environment;
  private final PropertyBinding binding;
  private final List<Trial> trials = new ArrayList<>();
  private final List<ClassTrial> classes = new ArrayList<>();
  private final Map<ClassTrial, Map<String, Object>> acceptedInputs = new ConcurrentHashMap<>();
  private final Set<Trial> passed = ConcurrentHashMap.newKeySet();
  private final Misspellings misspellings = new Misspellings();
  private final List<ConfiguredBean> configured = new ArrayList<>();
  private final PropertyListing.Application application;
  private final Function<Map<String, Object>, PropertySettings.Use> use;
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();

  /** Saves decrypting a version again for each use. */
  private final ConcurrentLruCache<Map<String, Object>, PropertySource<?>> recent;

  private volatile Tolerance tolerance = Tolerance.NONE;

  /** Which problems of a trial are ignored, if that trial also fails without the store. */
  private enum Tolerance {
    NONE,
    /** Those that it has without the store, unless some stored values have passed it. */
    SAME_PROBLEMS,
    ALL_PROBLEMS
  }

  private interface Trial {
    /** Why the binding fails with {@code stored}; empty if it succeeds. */
    List<String> problems(StoredProperties stored, MutablePropertySources sources);
  }

  /** The trials of a properties class: the most complete one, and that of its setters. */
  private record ClassTrial(
      String prefix, Trial full, Trial setters, boolean mayRequireProperties) {}

  /** {@code use} returns what has become of some valid properties. */
  StorePropertiesReader(
      String prefix,
      ConfigurableApplicationContext context,
      PropertyBinding binding,
      EarlyReaders early,
      Function<Map<String, Object>, PropertySettings.Use> use) {
    this.use = use;
    this.prefix = prefix;
    this.environment = context.getEnvironment().getPropertySources();
    this.binding = binding;
    this.recent =
        new ConcurrentLruCache<>(
            3,
            values ->
                binding.decrypted(
                    new OriginTrackedMapPropertySource(
                        StoredProperties.SOURCE_NAME, values, true)));
    trials.add(trial((binder, sources) -> LogLevels.read(binder)));
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    this.application = new PropertyListing.Application(configured, beans, binding, early);
    for (String name : beans.getBeanDefinitionNames()) {
      Class<?> type = beans.getType(name, false);
      if (type != null
          && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
          && !definition.isAbstract()) {
        addBean(name, ClassUtils.getUserClass(type), definition);
        addValueTrials(ClassUtils.getUserClass(type), definition, beans);
      }
    }
  }

  private void addBean(String name, Class<?> type, RootBeanDefinition definition) {
    Method factory = definition.getResolvedFactoryMethod();
    ConfigurationProperties ofClass =
        AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
    // As in Spring Boot, the annotation of a Bean method overrides that of the class.
    ConfigurationProperties ofFactory =
        factory == null
            ? null
            : AnnotatedElementUtils.findMergedAnnotation(factory, ConfigurationProperties.class);
    ConfigurationProperties bound = ofFactory != null ? ofFactory : ofClass;
    configured.add(new ConfiguredBean(name, type, definition, bound));
    if (bound == null) {
      return;
    }
    misspellings.declare(bound.prefix(), type);
    boolean isValidated =
        AnnotatedElementUtils.hasAnnotation(type, Validated.class)
            || (factory != null && AnnotatedElementUtils.hasAnnotation(factory, Validated.class));
    boolean onlyHoldsProperties =
        ofClass != null || (isValidated && !AutoCloseable.class.isAssignableFrom(type));
    Trial setters =
        trial((binder, sources) -> {
          if (!bound.ignoreInvalidFields()) {
            new SetterTypes(binder, ConfigurationPropertySources.from(sources))
                .check(ConfigurationPropertyName.of(bound.prefix()), type);
          }
        });
    if (!onlyHoldsProperties || !canInstantiate(type, definition)) {
      trials.add(setters);
    } else if (LifeCycles.needsCleanup(type, definition)) {
      Trial declarations = trial(binding.declarationTrial(type, bound, isValidated));
      classes.add(new ClassTrial(bound.prefix(), declarations, setters, isValidated));
    } else {
      Consumer<Binder> instance = binding.trial(type, bound, isValidated);
      classes.add(
          new ClassTrial(
              bound.prefix(),
              trial((binder, sources) -> instance.accept(binder)),
              setters,
              binding.mayRequireProperties(type, isValidated)));
    }
  }

  /** False for a class that only the context can create, for example from other beans. */
  private static boolean canInstantiate(Class<?> type, RootBeanDefinition definition) {
    if (Modifier.isAbstract(type.getModifiers())) {
      return false;
    }
    return Stream.of(type.getDeclaredConstructors()).anyMatch(one -> one.getParameterCount() == 0)
        || (definition.getFactoryMethodName() == null
            && BindConstructorProvider.DEFAULT.getBindConstructor(type, false) != null);
  }

  private void addValueTrials(
      Class<?> type, RootBeanDefinition definition, ConfigurableListableBeanFactory beans) {
    boolean isCreatedAtStartup =
        !definition.isLazyInit()
            && (definition.isSingleton() || "refresh".equals(definition.getScope()));
    for (InjectedValue value : InjectedValue.of(type, definition.getResolvedFactoryMethod())) {
      misspellings.declarePlaceholders(value.expression());
      if (isCreatedAtStartup) {
        trials.add((stored, sources) ->
            value.problems(new BoundValues(sources), beans.getTypeConverter()));
      }
    }
  }

  private Trial trial(BiConsumer<Binder, MutablePropertySources> bind) {
    return (stored, sources) -> {
      BoundValues values = new BoundValues(sources);
      try {
        bind.accept(binding.binder(sources, values), sources);
        return List.of();
      } catch (RuntimeException | LinkageError e) {
        ListGaps.rethrowGap(e);
        return e instanceof BindException failure
            ? stored.explain(failure, values)
            : List.of(values.mask(StoreException.describe(e)));
      }
    };
  }

  @Override
  public Map<String, Object> read(ConfigValues values) {
    // Without valid values, the application runs on its other sources.
    StoredProperties none = new StoredProperties(prefix);
    none.report(values, entry -> false, Set::of, () -> listing(none).settings(use.apply(Map.of())));
    return ListGaps.closing(properties(values), stored -> check(stored, values));
  }

  StoredProperties properties(ConfigValues values) {
    return new StoredProperties(prefix, values, "");
  }

  private Map<String, Object> check(StoredProperties stored, ConfigValues values) {
    if (stored.hasAnyIn("replistore")) {
      throw new IllegalArgumentException(
          "replistore.* properties cannot be set under \""
              + prefix
              + "\", because they are read before the store opens; delete these keys");
    }
    MutablePropertySources sources = sourcesWith(stored.asMap());
    StoredInputs inputs = new StoredInputs(stored.asMap(), sources);
    Predicate<String> isDeclared = misspellings.declaredGiven(inputs.textsWithPlaceholders());
    stored.warn(isDeclared, warnings);
    List<String> problems =
        Stream.concat(
                trials.stream().map(trial -> problems(trial, tolerance, stored, sources)),
                classes.stream().map(one -> classProblems(one, inputs, stored, sources)))
            .flatMap(List::stream)
            .distinct()
            .toList();
    if (!problems.isEmpty()) {
      throw StoredProperties.rejection(problems);
    }
    Predicate<String> isUnread =
        misspellings
            .given(inputs.textsWithPlaceholders())
            .or(name -> stored.isFile(name) && !isDeclared.test(name));
    PropertyListing listing = listing(stored);
    Set<String> overridden = listing.overridden(inputs);
    stored.report(
        values,
        entry -> isUnread.test(entry.property()) || overridden.contains(entry.name()),
        listing::tooLate,
        () -> listing.settings(use.apply(stored.asMap())));
    return stored.asMap();
  }

  PropertyListing listing(StoredProperties stored) {
    return new PropertyListing(application, stored, () -> sourcesWith(stored.asMap()));
  }

  private List<String> classProblems(
      ClassTrial trial, StoredInputs all, StoredProperties stored, MutablePropertySources sources) {
    Map<String, Object> inputs = all.of(trial.prefix());
    Map<String, Object> before = acceptedInputs.get(trial);
    if (inputs.equals(before)) {
      return List.of();
    }
    Tolerance tolerated = tolerance;
    boolean mayRequireDeletedKey =
        trial.mayRequireProperties()
            || (before == null && all.hasUnresolvedPlaceholder(trial.prefix()));
    if (!mayRequireDeletedKey && trial.setters().problems(stored, sources).isEmpty()) {
      if (before == null && inputs.isEmpty()) {
        acceptedInputs.put(trial, inputs);
        return List.of();
      }
      // The start does not try such a class without the store, and so does not relax for it.
      tolerated = tolerated == Tolerance.NONE ? Tolerance.SAME_PROBLEMS : tolerated;
    }
    List<String> problems = problems(trial.full(), tolerated, stored, sources);
    if (problems.isEmpty()) {
      acceptedInputs.put(trial, inputs);
    }
    return problems;
  }

  private List<String> problems(
      Trial trial, Tolerance tolerance, StoredProperties stored, MutablePropertySources sources) {
    List<String> problems = trial.problems(stored, sources);
    if (problems.isEmpty()) {
      passed.add(trial);
      return problems;
    }
    if (tolerance == Tolerance.NONE
        || (tolerance == Tolerance.SAME_PROBLEMS && passed.contains(trial))) {
      return problems;
    }
    List<String> withoutStore = trial.problems(new StoredProperties(prefix), sourcesWith(Map.of()));
    return tolerance == Tolerance.ALL_PROBLEMS && !withoutStore.isEmpty()
        ? List.of()
        : problems.stream().filter(problem -> !withoutStore.contains(problem)).toList();
  }

  /**
   * Ignores more of the problems that the store may not have caused; false if there are no more.
   */
  boolean relax() {
    if (tolerance == Tolerance.ALL_PROBLEMS) {
      return false;
    }
    if (tolerance == Tolerance.NONE) {
      log.warn(
          "no known stored values pass all checks; ignoring the checks that also fail without the store prefix={}",
          prefix);
    }
    tolerance = tolerance == Tolerance.NONE ? Tolerance.SAME_PROBLEMS : Tolerance.ALL_PROBLEMS;
    return true;
  }

  /** A binder for the environment as it would be with {@code properties} from the store. */
  Binder binderWith(Map<String, Object> properties) {
    MutablePropertySources sources = sourcesWith(properties);
    return binding.binder(sources, new BoundValues(sources));
  }

  List<ConfiguredBean> beans() {
    return configured;
  }

  StoredInputs inputs(Map<String, Object> properties) {
    return new StoredInputs(properties, sourcesWith(properties));
  }

  PropertySource<?> source(Map<String, Object> properties) {
    return recent.get(properties);
  }

  private MutablePropertySources sourcesWith(Map<String, Object> properties) {
    MutablePropertySources sources = new MutablePropertySources();
    environment.stream()
        .filter(
            source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
        .forEach(sources::addLast);
    StorePropertySource.put(sources, source(properties));
    // As in the application's environment, this lets placeholders use relaxed names.
    ConfigurationPropertySources.attach(new AbstractEnvironment(sources) {});
    return sources;
  }
}
