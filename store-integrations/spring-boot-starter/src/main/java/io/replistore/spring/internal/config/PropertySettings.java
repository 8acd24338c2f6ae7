package io.replistore.spring.internal.config;

import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigSetting.State;
import io.replistore.spring.internal.config.KeyMatches.Match;
import io.replistore.spring.internal.config.binding.SetterTypes;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Describes how the application uses the keys of the property source. Any code may read the
 * environment, so no key is known to be unread.
 */
final class PropertySettings {
  /**
   * What has become of the stored values.
   *
   * @param applied what the environment has
   * @param received the last stored properties that have reached all beans
   * @param stale the properties that beans may lack, each with the older value if that is known
   */
  record Use(
      Map<String, Object> applied,
      Map<String, Object> received,
      Map<String, StaleProperties.Held> stale,
      Set<String> fallbacks) {
    /** All beans have {@code stored}. */
    static Use of(Map<String, Object> stored) {
      return new Use(stored, stored, Map.of(), Set.of());
    }
  }

  private final Use use;
  private final EarlyReaders early;
  private final Predicate<Match> isOnlyReadEarly;
  private final SourceLookup above;
  private final SourceLookup applied;
  private final SourceLookup received;
  private final SourceLookup below;
  private final Map<ConfigurationPropertyName, StaleProperties.Held> stale = new HashMap<>();
  private final Set<ConfigurationPropertyName> fallbacks;

  /** {@code environment} includes a source for the store. */
  PropertySettings(
      MutablePropertySources environment, Use use, EarlyReaders early, StoredInputs inputs) {
    List<PropertySource<?>> sources =
        environment.stream()
            .filter(one -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(one))
            .toList();
    int store = sources.indexOf(PropertySource.named(StoredProperties.SOURCE_NAME));
    this.use = use;
    this.early = early;
    this.isOnlyReadEarly = early.areOnlyReaders(inputs);
    this.above = new SourceLookup(sources.subList(0, store));
    this.applied = SourceLookup.of(use.applied());
    this.received = SourceLookup.of(use.received());
    this.below = new SourceLookup(sources.subList(store + 1, sources.size()));
    this.fallbacks =
        use.fallbacks().stream().map(StoredInputs::relaxed).collect(Collectors.toSet());
    use.stale().forEach((name, held) -> stale.put(StoredInputs.relaxed(name), held));
  }

  List<ConfigSetting> of(List<Match> matches) {
    List<Match> all = new ArrayList<>(matches);
    Set<ConfigurationPropertyName> listed =
        matches.stream()
            .map(one -> StoredInputs.relaxed(one.property()))
            .collect(Collectors.toSet());
    // The instance may still use a key that has been deleted.
    Stream.concat(use.fallbacks().stream(), use.stale().keySet().stream())
        .distinct()
        .filter(name -> !listed.contains(StoredInputs.relaxed(name)))
        .forEach(name -> all.add(new Match(name, name, null, null, null)));
    return all.stream().map(this::setting).toList();
  }

  private ConfigSetting setting(Match match) {
    if (match.winner() != null) {
      return match.setting(State.OVERRIDDEN, Optional.empty(), Optional.empty());
    }
    String property = match.property();
    ConfigurationPropertyName name = StoredInputs.relaxed(property);
    Optional<String> otherwise =
        outside(below, match)
            .or(match::declaredDefault)
            .or(() -> match.unboundField().filter(value -> !mayBeBound(name)));
    Optional<String> current = applied.find(property);
    ConfigurationPropertyName list =
        match.declaration() == null ? null : match.declaration().list();
    if (above.find(property).isPresent() || (list != null && above.hasAny(list))) {
      return match.setting(State.OVERRIDDEN, otherwise, outside(above, match));
    }
    if (fallbacks.contains(name)) {
      return match.setting(State.FALLBACK, otherwise, current.or(() -> otherwise));
    }
    if (isOnlyReadEarly.test(match)) { // A restart changes nothing, so it is not stale.
      if (early.miss(match)) {
        return match.setting(State.READ_EARLY, otherwise, Optional.empty());
      }
      return match.entry() == null
          ? match.setting(State.DEFAULT, otherwise, otherwise)
          : match.setting(State.IN_EFFECT, otherwise, match.stored());
    }
    StaleProperties.Held held = stale.get(name);
    if (held != null) {
      return match.setting(State.STALE, otherwise, older(match, held, otherwise));
    }
    if (match.entry() == null && stale.keySet().stream().anyMatch(name::isAncestorOf)) {
      return match.setting(State.STALE, otherwise, Optional.empty()); // its elements were deleted
    }
    if (!current.equals(match.stored())) {
      return match.setting(State.PENDING, otherwise, current.or(() -> otherwise));
    }
    if (match.entry() == null) {
      return match.setting(State.DEFAULT, otherwise, otherwise);
    }
    return match.isReceived()
        ? match.setting(early.miss(match) ? State.READ_EARLY : State.IN_EFFECT, otherwise, current)
        : match.setting(State.UNKNOWN, otherwise, Optional.empty());
  }

  /** Whether a bean's field may have a value of some source, also one that was deleted since. */
  private boolean mayBeBound(ConfigurationPropertyName name) {
    return Stream.of(above, applied, below).anyMatch(sources -> sources.hasAny(name))
        || stale.keySet().stream().anyMatch(one -> name.equals(one) || name.isAncestorOf(one));
  }

  private Optional<String> older(
      Match match, StaleProperties.Held held, Optional<String> otherwise) {
    if (!held.isKnown()) {
      return Optional.empty();
    }
    // A bean's value may be decrypted, or come from another source.
    return held.value()
        .map(old -> received.find(match.property()).filter(old::equals).orElse(shown(match, old)))
        .or(() -> otherwise);
  }

  private static Optional<String> outside(SourceLookup sources, Match match) {
    Optional<String> value = sources.find(match.property()).map(text -> shown(match, text));
    return value.isEmpty()
            && match.declaration() != null
            && !SetterTypes.isSimple(match.declaration().type().toClass())
            && sources.hasAny(match.declaration().relaxed())
        ? Optional.of(SourceLookup.HIDDEN)
        : value;
  }

  private static String shown(Match match, String value) {
    return ShownText.of(
        match.declaration() == null ? String.class : match.declaration().type().toClass(), value);
  }
}
