package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The deprecated names of properties, which still work. */
public final class FormerProperties {
  private static final Logger log = LoggerFactory.getLogger(FormerProperties.class);

  /** The former name of each renamed property. */
  private static final Map<String, String> NAMES =
      Map.of(
          "replistore.initial-members", "replistore.founders",
          "replistore.tls.trusted-ca", "replistore.tls.authorities",
          "replistore.gateway.tls.trusted-ca", "replistore.gateway.tls.authorities",
          "replistore.client.tls.trusted-ca", "replistore.client.tls.authorities");

  private FormerProperties() {}

  static Optional<String> of(String name) {
    return Optional.ofNullable(NAMES.get(name));
  }

  /** Adds the former names to the known properties, each with the type of its current name. */
  public static void addTo(Map<String, Class<?>> types) {
    NAMES.forEach((name, former) -> {
      Class<?> type = types.get(name);
      if (type != null) {
        types.put(former, type);
      }
    });
  }

  /**
   * Returns {@code values} under the current names.
   *
   * @param texts what the user wrote, by property
   * @throws InvalidConfigException if a property has different values under its two names
   */
  public static Map<String, Object> rename(Map<String, Object> values, Map<String, String> texts) {
    Map<String, Object> renamed = new HashMap<>(values);
    NAMES.forEach((name, former) -> {
      String text = texts.getOrDefault(former, "");
      if (text.isEmpty()) {
        return;
      }
      String current = texts.getOrDefault(name, "");
      if (!current.isEmpty() && !current.equals(text)) {
        throw new InvalidConfigException(
            former,
            text,
            "is the former name of " + name + ", which is \"" + current + "\"; set only one");
      }
      log.warn("{} is deprecated; use {}", former, name);
      values.forEach((key, value) -> {
        if (key.startsWith(former)) {
          renamed.put(name + key.substring(former.length()), value);
        }
      });
    });
    return renamed;
  }
}
