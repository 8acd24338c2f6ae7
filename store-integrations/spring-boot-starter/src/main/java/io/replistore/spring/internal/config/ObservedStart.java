package io.replistore.spring.internal.config;

import io.replistore.api.config.ConfigVersion;
import io.replistore.core.recipes.config.RejectionText;
import io.replistore.core.recipes.config.StartedVersions;
import io.replistore.core.recipes.config.StoreConfig;
import io.replistore.spring.internal.properties.PropertyReader;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Records how a start ends, and after a failed one selects the last version that started. */
final class ObservedStart implements ApplicationListener<ApplicationEvent> {
  private static final Logger log = LoggerFactory.getLogger(ObservedStart.class);

  private final ConfigurableApplicationContext context;
  private final StartedVersions<Map<String, Object>> versions;
  private final FailedStart failed;
  private final ConfigVersion<Map<String, Object>> stored;

  /** The properties that have failed the previous start. */
  private final List<String> suspects;

  private final Optional<ConfigVersion<Map<String, Object>>> fallback;

  ObservedStart(
      ConfigurableApplicationContext context,
      StoreConfig<Map<String, Object>> view,
      StorePropertiesReader reader) {
    Environment environment = context.getEnvironment();
    String application =
        PropertyReader.text(environment, "spring.application.name").orElse("application");
    this.context = context;
    this.versions = view.startedVersions(application);
    this.stored = versions.starting();
    this.failed =
        new FailedStart(
            reader,
            context.getBean(ReplistoreProperties.class).dataDirectory(),
            application + view.prefix().utf8(),
            PropertyReader.text(environment, "spring.application.version").orElse(""));
    this.suspects = failed.read(stored.value());
    // The values are not to blame if another instance has started with them.
    this.fallback =
        suspects.isEmpty()
            ? Optional.empty()
            : versions.last(reader).filter(last -> !hasSuspects(last));
    fallback.ifPresent(
        last ->
            log.warn(
                "configuration rejected; that of revision {} is in effect prefix={} reason={}",
                last.revision(),
                view.prefix(),
                reason()));
  }

  /** The version that this start has found in the store. */
  ConfigVersion<Map<String, Object>> stored() {
    return stored;
  }

  /** What to use instead of {@code version}, if that has the values that failed a start. */
  Optional<ConfigVersion<Map<String, Object>>> replacement(
      ConfigVersion<Map<String, Object>> version) {
    return fallback.filter(unused -> hasSuspects(version));
  }

  private boolean hasSuspects(ConfigVersion<Map<String, Object>> version) {
    return suspects.stream()
        .allMatch(name -> Objects.equals(version.value().get(name), stored.value().get(name)));
  }

  String reason() {
    return RejectionText.of(
        "a start has failed with the stored "
            + suspects
            + "; correct the values, or to try them again, delete "
            + failed.file()
            + " and restart");
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationReadyEvent ready
        && context.equals(ready.getApplicationContext())
        && fallback.isEmpty()) {
      failed.forget();
      versions.onStarted();
    } else if (event instanceof ApplicationFailedEvent end
        && context.equals(end.getApplicationContext())) {
      failed.forget(); // if the fallback has failed too, the cause is another one
      if (fallback.isEmpty()) {
        versions
            .last(values -> new StoredProperties("", values, "").asMap())
            .ifPresent(last -> failed.record(end.getException(), stored.value(), last.value()));
      }
    }
  }
}
