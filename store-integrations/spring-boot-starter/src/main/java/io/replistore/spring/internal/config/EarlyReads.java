package io.replistore.spring.internal.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;

/**
 * Records the properties that are read before the store opens, such as those of conditions and of
 * the log file. It starts once the configuration files are loaded.
 */
public final class EarlyReads implements ApplicationListener<ApplicationEvent>, Ordered {
  private static final String PROBE = "replistore-early-lookups";

  /** Is not a lambda, so that the names can be taken from the probe. */
  private static final class Lookups implements Consumer<String> {
    /** Each name with the sources of its first lookup, because later ones may be added. */
    final Map<String, List<PropertySource<?>>> sourcesByName = new ConcurrentHashMap<>();

    private final PropertySources sources;

    Lookups(PropertySources sources) {
      this.sources = sources;
    }

    @Override
    public void accept(String name) {
      sourcesByName.computeIfAbsent(name, _ -> snapshot(sources));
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
          .addFirst(
              new LookupProbe(PROBE, new Lookups(prepared.getEnvironment().getPropertySources())));
    } else if (event instanceof ContextRefreshedEvent refreshed
        && refreshed.getApplicationContext().getEnvironment()
            instanceof ConfigurableEnvironment environment) {
      environment.getPropertySources().remove(PROBE); // The starter may be switched off.
    }
  }

  /** Ends the recording. */
  static EarlyReaders end(ConfigurableEnvironment environment) {
    PropertySource<?> probe = environment.getPropertySources().remove(PROBE);
    return new EarlyReaders(
        probe != null && probe.getSource() instanceof Lookups lookups
            ? lookups.sourcesByName
            : Map.of(),
        snapshot(environment.getPropertySources()));
  }

  /** Without the probe, and without Spring Boot's view of all sources, which follows changes. */
  private static List<PropertySource<?>> snapshot(PropertySources sources) {
    List<PropertySource<?>> all = new ArrayList<>();
    for (PropertySource<?> one : sources) {
      if (!(one instanceof LookupProbe)
          && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(one)) {
        all.add(one);
      }
    }
    return all;
  }
}
