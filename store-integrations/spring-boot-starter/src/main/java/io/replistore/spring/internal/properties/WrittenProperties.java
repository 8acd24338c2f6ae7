package io.replistore.spring.internal.properties;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.settings.ValueFormats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The bound properties with the text that the user wrote, so that errors can quote it.
 *
 * @param texts the value of each property that is set, even if it is empty
 */
public record WrittenProperties(ReplistoreProperties bound, Map<String, String> texts) {
  public WrittenProperties {
    texts = new TreeMap<>(texts);
  }

  /**
   * Rejects what Spring or a shell should have expanded, in the properties that start with one of
   * {@code prefixes}. Only checked for those in use: a test in memory mode has no {@code POD_NAME}.
   */
  public void requireExpanded(String... prefixes) {
    texts.forEach((property, text) -> {
      if (List.of(prefixes).stream().anyMatch(property::startsWith)) {
        ValueFormats.requireExpanded(property, text);
      }
    });
  }

  /** The properties in the form that fills a builder. */
  public Settings settings() {
    Map<String, Object> values = new HashMap<>();
    PropertyReader.flatten(PropertyReader.PREFIX, bound, values);
    return new Settings(StoreKind.valueOf(bound.mode().name()), values, texts);
  }

  public InvalidConfigException translate(InvalidConfigException failure, String section) {
    return settings().translate(failure, section);
  }
}
