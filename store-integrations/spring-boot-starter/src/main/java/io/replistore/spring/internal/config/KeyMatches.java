package io.replistore.spring.internal.config;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigSetting.State;
import io.replistore.spring.internal.config.binding.StoredProperties;
import io.replistore.spring.internal.config.binding.StoredProperties.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;

/** Finds the key that supplies each property, among the several that may spell its name. */
final class KeyMatches {
  /** Relaxed names drop other characters, but the environment distinguishes such names. */
  private static final Pattern RELAXED = Pattern.compile("[\\w.\\[\\]-]+");

  /**
   * A stored key, a declared property, or both.
   *
   * @param name the key without the prefix
   * @param property the name to look up in Spring's sources
   * @param entry null if no value is stored
   * @param winner the name of the key that overrides this one
   */
  record Match(
      String name,
      String property,
      @Nullable Declaration declaration,
      @Nullable Entry entry,
      @Nullable String winner) {
    Optional<String> stored() {
      return Optional.ofNullable(entry).map(Entry::text);
    }

    Optional<String> declaredDefault() {
      return Optional.ofNullable(declaration).flatMap(Declaration::defaultValue);
    }

    /** The value of its field, unless that may be the stored one. */
    Optional<String> unboundField() {
      return Optional.ofNullable(entry == null ? declaration : null).flatMap(Declaration::field);
    }

    /** Whether a declaration shows that the application gets the stored value. */
    boolean isReceived() {
      return declaration != null && !declaration.origin().ignoresInvalid();
    }

    /** The declared type, boxed; {@code Object} if there is no declaration. */
    Class<?> type() {
      return declaration == null
          ? Object.class
          : ClassUtils.resolvePrimitiveIfNecessary(declaration.type().toClass());
    }

    ConfigSetting setting(State state, Optional<String> otherwise, Optional<String> effective) {
      return new ConfigSetting(
          name,
          declaration == null ? "" : declaration.typeName(),
          otherwise.map(Bytes::utf8),
          effective.map(Bytes::utf8),
          state,
          Optional.ofNullable(winner));
    }
  }

  private KeyMatches() {}

  static boolean hasSeveralSpellings(StoredProperties stored) {
    return spellings(stored).size() < stored.entries().size();
  }

  /** Each stored key, and each listed declaration that no key supplies. */
  static List<Match> of(StoredProperties stored, List<Declaration> declarations) {
    // With the keys as its values, Spring's own lookup returns the key that wins.
    Map<String, Object> keys = new LinkedHashMap<>();
    Map<String, Entry> entries = new HashMap<>();
    for (Entry entry : stored.entries()) {
      keys.put(entry.property(), entry.name());
      entries.put(entry.name(), entry);
    }
    SourceLookup lookup = SourceLookup.of(keys);
    Map<String, Match> matches = new HashMap<>();
    for (Declaration one : declarations) {
      Optional<String> key = lookup.find(one.name());
      if (key.isPresent() || one.origin().isListed()) {
        String name = key.orElseGet(() -> stored.keyOf(one.name()));
        matches.putIfAbsent(
            name, new Match(name, one.name(), one, key.map(entries::get).orElse(null), null));
      }
    }
    for (List<Entry> same : spellings(stored).values()) {
      String property = lookedUp(same);
      String winner =
          same.stream()
              .map(Entry::name)
              .filter(matches::containsKey)
              .findFirst()
              .or(() -> lookup.find(property))
              .orElse(same.getLast().name());
      for (Entry entry : same) {
        String name = entry.name();
        matches.putIfAbsent(
            name, new Match(name, property, null, entry, name.equals(winner) ? null : winner));
      }
    }
    return new ArrayList<>(matches.values());
  }

  private static Map<Object, List<Entry>> spellings(StoredProperties stored) {
    Function<Entry, Object> identity =
        entry -> {
          String property = entry.property().strip();
          return RELAXED.matcher(property).matches() ? StoredInputs.relaxed(property) : property;
        };
    return stored.entries().stream().collect(Collectors.groupingBy(identity));
  }

  /** The name that a reader of an undeclared property uses, by Spring's conventions. */
  private static String lookedUp(List<Entry> same) {
    List<String> names = same.stream().map(entry -> entry.property().strip()).toList();
    if (!RELAXED.matcher(names.getFirst()).matches()) {
      return names.getFirst();
    }
    return names.stream()
        .filter(ConfigurationPropertyName::isValid)
        .findFirst()
        .orElseGet(() ->
            StoredInputs.relaxed(
                    names.getFirst().contains("[")
                        ? names.getFirst()
                        : DataObjectPropertyName.toDashedForm(names.getFirst()))
                .toString());
  }
}
