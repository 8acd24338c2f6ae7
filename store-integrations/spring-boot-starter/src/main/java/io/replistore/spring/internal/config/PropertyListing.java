package io.replistore.spring.internal.config;

import io.replistore.api.admin.ConfigSetting;
import io.replistore.spring.internal.config.KeyMatches.Match;
import io.replistore.spring.internal.config.binding.PropertyBinding;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.function.SingletonSupplier;

/** Matches one version of the property source with the application's beans. Creates none. */
final class PropertyListing {
  /** What all versions share. */
  record Application(
      List<ConfiguredBean> beans,
      SingletonBeanRegistry singletons,
      PropertyBinding binding,
      EarlyReaders early) {}

  private final Application application;
  private final StoredProperties stored;
  private final Supplier<MutablePropertySources> environment;

  /** Found on first use, and then kept, because meters poll the status. */
  private final Supplier<Set<String>> tooLate = SingletonSupplier.of(this::findTooLate);

  /** {@code environment} returns the current sources, with {@code stored} for the store. */
  PropertyListing(
      Application application,
      StoredProperties stored,
      Supplier<MutablePropertySources> environment) {
    this.application = application;
    this.stored = stored;
    this.environment = environment;
  }

  List<ConfigSetting> settings(PropertySettings.Use use) {
    MutablePropertySources sources = environment.get();
    StoredInputs inputs = new StoredInputs(stored.asMap(), sources);
    return new PropertySettings(sources, use, application.early(), inputs).of(matches(inputs));
  }

  /** The keys that another spelling overrides. */
  Set<String> overridden(StoredInputs inputs) {
    return KeyMatches.hasSeveralSpellings(stored)
        ? matches(inputs).stream()
            .filter(match -> match.winner() != null)
            .map(Match::name)
            .collect(Collectors.toSet())
        : Set.of();
  }

  /** The keys without any effect, because their properties are only read before the store opens. */
  Set<String> tooLate() {
    return application.early().isComplete() ? tooLate.get() : Set.of();
  }

  private Set<String> findTooLate() {
    if (stored.asMap().keySet().stream().noneMatch(application.early()::mayHaveRead)) {
      return Set.of();
    }
    return settings(PropertySettings.Use.of(stored.asMap())).stream()
        .filter(
            one -> one.state() == ConfigSetting.State.READ_EARLY && one.effectiveValue().isEmpty())
        .map(ConfigSetting::name)
        .collect(Collectors.toSet());
  }

  /** Tests whether a property is declared as a boolean, or has the value true or false. */
  Predicate<String> isBoolean() {
    StoredInputs inputs = new StoredInputs(stored.asMap(), environment.get());
    Set<ConfigurationPropertyName> declared =
        matches(inputs).stream()
            .filter(match -> match.type() == Boolean.class)
            .map(match -> StoredInputs.relaxed(match.property()))
            .collect(Collectors.toSet());
    return name ->
        declared.contains(StoredInputs.relaxed(name))
            || inputs.value(name).orElse("").strip().matches("(?i)true|false");
  }

  private List<Match> matches(StoredInputs inputs) {
    Declarations declarations =
        new Declarations(stored, application.binding(), name -> inputs.value(name).isPresent());
    LogLevels.declare(declarations);
    application
        .beans()
        .forEach(bean -> bean.declare(declarations, inputs, application.singletons()));
    return KeyMatches.of(stored, declarations.all());
  }
}
