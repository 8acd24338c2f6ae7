package io.replistore.spring.internal.config;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Records the properties that are read before the store opens, such as those of conditions and of
 * the log file. It starts once the configuration files are loaded.
 */
public final class EarlyReads implements ApplicationListener<ApplicationEvent>, Ordered {
  private static final String PROBE = "replistore-early-lookups";

  /** Read before the recording starts. */
  private static final List<ConfigurationPropertyName> OF_FILES =
      Stream.of("spring.config", "spring.profiles").map(ConfigurationPropertyName::of).toList();

  /** The starter applies these itself. */
  private static final ConfigurationPropertyName LOG_LEVELS =
      ConfigurationPropertyName.of("logging.level");

  /** Is not a lambda, so that the names can be taken from the probe. */
  private static final class Lookups implements Consumer<String> {
    final Set<String> names = ConcurrentHashMap.newKeySet();

    @Override
    public void accept(String name) {
      names.add(name);
    }
  }

  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER - 1;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationEnvironmentPreparedEvent prepared
        && prepared.getEnvironment().containsProperty(StorePropertySource.PREFIX)) {
      prepared
          .getEnvironment()
          .getPropertySources()
          .addFirst(new LookupProbe(PROBE, new Lookups()));
    } else if (event instanceof ContextRefreshedEvent refreshed
        && refreshed.getApplicationContext().getEnvironment()
            instanceof ConfigurableEnvironment environment) {
      environment.getPropertySources().remove(PROBE); // The starter may be switched off.
    }
  }

  /** Ends the recording, and returns a test for the properties that have been read. */
  static Predicate<String> end(ConfigurableEnvironment environment) {
    PropertySource<?> probe = environment.getPropertySources().remove(PROBE);
    Set<ConfigurationPropertyName> read =
        probe != null && probe.getSource() instanceof Lookups lookups
            ? lookups.names.stream().map(StoredInputs::relaxed).collect(Collectors.toSet())
            : Set.of();
    return property -> {
      ConfigurationPropertyName name = StoredInputs.relaxed(property);
      return !LOG_LEVELS.isAncestorOf(name)
          && (read.contains(name) || OF_FILES.stream().anyMatch(one -> one.isAncestorOf(name)));
    };
  }
}
