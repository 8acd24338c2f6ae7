package io.replistore.spring;

import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.ClassUtils;

/**
 * Validates the values of the store's property source. A value that fails a bean's binding would
 * otherwise stop every instance from starting, and with them the store in which to correct it. So
 * each affected {@code ConfigurationProperties} class is bound on trial, as are the log levels.
 */
final class StorePropertiesReader implements ConfigReader<Map<String, Object>> {
  private final String prefix;
  private final MutablePropertySources environment;
  private final PropertyBinding binding;
  private final List<Trial> trials = new ArrayList<>();

  /** A binding of the properties below {@code name}. */
  private record Trial(String name, Function<Binder, ?> bind) {}

  StorePropertiesReader(
      String prefix, ConfigurableApplicationContext context, PropertyBinding binding) {
    this.prefix = prefix;
    this.environment = context.getEnvironment().getPropertySources();
    this.binding = binding;
    trials.add(new Trial("logging.level", LogLevels::read));
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    Stream.of(beans.getBeanDefinitionNames())
        .<Class<?>>map(name -> beans.getType(name, false))
        .filter(Objects::nonNull)
        .<Class<?>>map(ClassUtils::getUserClass)
        .distinct()
        .forEach(this::addTrial);
  }

  private void addTrial(Class<?> type) {
    ConfigurationProperties bound =
        AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
    if (bound != null) {
      trials.add(new Trial(bound.prefix(), binding.creator(bound.prefix(), type)));
    }
  }

  @Override
  public Map<String, Object> read(ConfigValues values) {
    StoredProperties stored = new StoredProperties(prefix, values, "");
    if (stored.hasAnyIn("replistore")) {
      throw new IllegalArgumentException(
          "replistore.* properties cannot be set under \""
              + prefix
              + "\", because they are read before the store opens; delete these keys");
    }
    Binder binder = binderWith(stored.asMap());
    for (Trial trial : trials) {
      try {
        if (stored.hasAnyIn(trial.name())) {
          Object unused = trial.bind().apply(binder);
        }
      } catch (BindException e) {
        if (bindsWithoutTheStore(trial)) {
          throw stored.explain(e);
        }
      }
    }
    return stored.asMap();
  }

  /** False for a class that only the context can create, for example from other beans. */
  private boolean bindsWithoutTheStore(Trial trial) {
    try {
      Object unused = trial.bind().apply(binderWith(Map.of()));
      return true;
    } catch (BindException e) {
      return false;
    }
  }

  /** A binder for the environment as it would be with {@code properties} from the store. */
  Binder binderWith(Map<String, Object> properties) {
    MutablePropertySources sources = new MutablePropertySources();
    environment.stream()
        .filter(
            source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
        .forEach(sources::addLast);
    StorePropertySource.put(sources, properties);
    return binding.binder(sources, sources);
  }
}
