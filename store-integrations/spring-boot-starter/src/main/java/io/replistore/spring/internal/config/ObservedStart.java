package io.replistore.spring.internal.config;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.recipes.config.RejectionText;
import io.replistore.core.internal.recipes.config.StartedVersions;
import io.replistore.core.internal.recipes.config.StoreConfig;
import io.replistore.spring.internal.config.binding.StoredProperties;
import io.replistore.spring.internal.properties.PropertyReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.Environment;

/**
 * Records how a start ends. After a failed one, it selects the properties that keep their values of
 * the last successful start. Thread-safe.
 */
final class ObservedStart implements ApplicationListener<ApplicationEvent> {
  private static final Log log = Slf4jLog.of(ObservedStart.class);

  private static final String PROBE = "replistore-lookups";

  private final ConfigurableApplicationContext context;
  private final StorePropertiesReader reader;
  private final StartedVersions<Map<String, Object>> versions;
  private final FailedStart failed;

  /** The stored properties at the beginning of this start. */
  private final Map<String, Object> starting;

  /** The properties that differ from the last successful start, the latest change first. */
  private final List<String> changed;

  /** The changes that another source hides, so that this start says nothing about them. */
  private final Set<String> overridden;

  private final Receivers receivers;
  private final FallbackSearch search;

  /** Those that the search has selected, until their stored values change. */
  private final Set<String> fallbacks = new ConcurrentSkipListSet<>();

  ObservedStart(
      ConfigurableApplicationContext context,
      StoreConfig<Map<String, Object>> view,
      StorePropertiesReader reader) {
    Environment environment = context.getEnvironment();
    String application =
        PropertyReader.text(environment, "spring.application.name").orElse("application");
    this.context = context;
    this.reader = reader;
    this.versions = view.startedVersions(application);
    this.starting = properties(versions.startingValues());
    Optional<Map<String, Object>> last = versions.last().map(kept -> properties(kept.value()));
    Set<String> effective = differencesFrom(last.orElse(Map.of()));
    this.changed = last.isPresent() ? latestFirst(effective) : List.of();
    this.overridden = new HashSet<>(StoredInputs.changedNames(last.orElse(Map.of()), starting));
    overridden.removeAll(effective);
    this.receivers = new Receivers(reader.beans(), changed);
    this.failed =
        new FailedStart(
            reader,
            context.getBean(Settings.class).find(ConnectionOptions.DATA_DIRECTORY).orElse(null),
            application + view.prefix().utf8(),
            PropertyReader.text(environment, "spring.application.version").orElse(""));
    this.search = failed.read(starting);
    // A value is not to blame if another instance has started with it.
    search.selected().stream().filter(changed::contains).forEach(fallbacks::add);
    if (!fallbacks.isEmpty()) {
      log.warn("stored properties fall back prefix={} reason={}", view.prefix(), reason());
    }
  }

  private Map<String, Object> properties(ConfigValues values) {
    return reader.properties(values).asMap();
  }

  private Set<String> differencesFrom(Map<String, Object> before) {
    return before.equals(starting)
        ? Set.of()
        : reader.inputs(starting).differences(reader.inputs(before));
  }

  /** Deleted keys come last, because the store does not know when they were deleted. */
  private List<String> latestFirst(Set<String> properties) {
    Map<String, Revision> puts = new HashMap<>();
    for (String name : versions.startingValues().names()) {
      puts.put(StoredProperties.dotted(name), versions.putAt(name));
    }
    return properties.stream()
        .sorted(
            Comparator.comparing((String name) -> puts.getOrDefault(name, Revision.ZERO))
                .reversed())
        .toList();
  }

  /** The version that this start has found in the store. */
  ConfigVersion<Map<String, Object>> stored() {
    return versions.starting();
  }

  /** Observes the start from now on. */
  void begin() {
    context.addApplicationListener(this);
    if (!changed.isEmpty()) {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new LookupProbe(PROBE, receivers::onLookup));
    }
  }

  /** {@code stored}, which is the view's version, with the old values of the fallbacks. */
  ConfigVersion<Map<String, Object>> withFallbacks(ConfigVersion<Map<String, Object>> stored) {
    if (fallbacks.isEmpty()) {
      return stored;
    }
    ConfigValues values = versions.currentValues();
    Map<String, Object> now = properties(values);
    if (fallbacks.removeIf(name -> !spellings(now, name).equals(spellings(starting, name)))) {
      // Otherwise the record would apply again if the store returned to the earlier value.
      failed.save(search.confirmed(fallbacks), starting);
    }
    if (fallbacks.isEmpty()) {
      return stored;
    }
    ConfigValues mixed = versions.withFallbacks(values, this::fallsBack);
    Revision revision = versions.last().orElseThrow().revision();
    try {
      return new ConfigVersion<>(reader.read(mixed), revision);
    } catch (RuntimeException e) {
      // The bean's failure will name more suspects.
      return new ConfigVersion<>(properties(mixed), revision);
    }
  }

  private static Map<String, Object> spellings(Map<String, Object> properties, String name) {
    Map<String, Object> found = new HashMap<>(properties);
    found.keySet().removeIf(other -> !isSame(name, other));
    return found;
  }

  private static boolean isSame(String first, String second) {
    return StoredInputs.relaxed(first).equals(StoredInputs.relaxed(second));
  }

  private boolean fallsBack(String storedName) {
    return fallbacks.stream().anyMatch(name -> isSame(name, StoredProperties.dotted(storedName)));
  }

  /** The properties that have old values. */
  Set<String> fallbacks() {
    return Set.copyOf(fallbacks);
  }

  String reason() {
    return RejectionText.of(
        "a start has failed with the stored "
            + fallbacks
            + ", so these properties have their values of the last successful start; correct them, or to try them again, delete "
            + failed.file()
            + " and restart");
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ContextRefreshedEvent refreshed
        && context.equals(refreshed.getApplicationContext())
        && context.getBeanNamesForType(ApplicationArguments.class).length == 0) {
      // Without a SpringApplication, neither of the other events follows.
      context.getEnvironment().getPropertySources().remove(PROBE);
    } else if (event instanceof ApplicationReadyEvent ready
        && context.equals(ready.getApplicationContext())) {
      context.getEnvironment().getPropertySources().remove(PROBE);
      failed.save(search.confirmed(fallbacks), starting);
      versions.onStarted(
          name -> fallsBack(name) || overridden.contains(StoredProperties.dotted(name)));
    } else if (event instanceof ApplicationFailedEvent end
        && context.equals(end.getApplicationContext())) {
      context.getEnvironment().getPropertySources().remove(PROBE);
      onFailed(end.getException());
    }
  }

  private Set<String> changedBooleans() {
    return changed.isEmpty()
        ? Set.of()
        : changed.stream()
            .filter(reader.listing(reader.properties(versions.startingValues())).isBoolean())
            .collect(Collectors.toSet());
  }

  private void onFailed(Throwable failure) {
    FallbackSearch next =
        search.after(
            Suspects.of(failure, changed, reader.inputs(starting), changedBooleans(), receivers));
    boolean isSaved = failed.save(next, starting);
    if (!changed.isEmpty()) {
      log.error(
          "the start has failed, and stored properties have changed since the last successful one; correct a wrong value through a running instance, or override it with --NAME=VALUE or an environment variable changed={} fallbacksOfNextStart={}",
          RejectionText.of(changed.toString()),
          RejectionText.of((isSaved ? next.selected() : search.selected()).toString()));
    }
  }
}
