package io.replistore.spring.internal.properties;

import com.fasterxml.jackson.annotation.JsonValue;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Option.Trait;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the {@code configprops} endpoint shows. It has no getters, so Spring binds nothing. */
public final class PropertiesReport {
  private final Settings settings;

  private PropertiesReport(Settings settings) {
    this.settings = settings;
  }

  public static PropertiesReport of(Settings settings) {
    return new PropertiesReport(settings);
  }

  /** The properties that are set or have a default, by section and in camel case. */
  @JsonValue
  public Map<String, Object> tree() {
    Map<String, Object> root = new TreeMap<>();
    Options.all()
        .filter(option -> option.appliesTo(settings.mode()))
        .forEach(option -> add(root, option));
    return root;
  }

  @SuppressWarnings("unchecked") // No option has the name of a section.
  private void add(Map<String, Object> root, Option<?> option) {
    // The starter has its own default for the history, which only the store knows.
    if (!settings.hasAny(option) && (option.byDefault().isEmpty() || option == Options.HISTORY)) {
      return;
    }
    String[] path = Option.camelCase(option.property()).split("\\.", -1);
    Map<String, Object> section = root;
    for (int i = 1; i < path.length - 1; i++) {
      section = (Map<String, Object>) section.computeIfAbsent(path[i], _ -> new TreeMap<>());
    }
    Object value = settings.get(option);
    boolean hasSecret = option.has(Trait.SECRET) || option.has(Trait.URLS);
    section.put(
        path[path.length - 1],
        switch (value) {
          case Object _ when hasSecret || option == Options.HISTORY ->
              settings.texts().getOrDefault(option.property(), "");
          case Number _, Boolean _, List<?> _ -> value;
          default -> value.toString();
        });
  }
}
