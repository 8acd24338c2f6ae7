package io.replistore.core.internal.engine.state;

import io.replistore.api.error.InvalidArgumentException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The attributes that a member publishes; see {@link
 * io.replistore.api.internal.ClusterExtensions#setAttribute}.
 */
public final class LocalAttributes {
  private static final int CHARS_MAX = 4096;
  private static final int COUNT_MAX = 16;

  private final Map<String, String> attributes = new ConcurrentHashMap<>();

  public Map<String, String> all() {
    return Map.copyOf(attributes);
  }

  /**
   * Adds or replaces an attribute.
   *
   * @throws InvalidArgumentException if the attribute is too long, or there would be too many
   */
  public void set(String name, String value) {
    if (name.length() + value.length() > CHARS_MAX) {
      throw new InvalidArgumentException(
          "attribute",
          name,
          "name and value must have at most " + CHARS_MAX + " characters in total");
    }
    if (attributes.size() >= COUNT_MAX && !attributes.containsKey(name)) {
      throw new InvalidArgumentException(
          "attribute", name, "exceeds the limit of " + COUNT_MAX + " attributes");
    }
    attributes.put(name, value);
  }
}
