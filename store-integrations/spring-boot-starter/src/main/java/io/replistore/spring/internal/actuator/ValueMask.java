package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.core.env.MapPropertySource;

/** Masks values as {@code /actuator/env} does. */
record ValueMask(Sanitizer sanitizer, boolean isShown, String namespace) {
  /** Functions that were written for {@code env} may expect a source. */
  private static final MapPropertySource SOURCE = new MapPropertySource("replistore", Map.of());

  String value(String key, String value) {
    return Objects.toString(
        sanitizer.sanitize(new SanitizableData(SOURCE, key, value), isShown),
        SanitizableData.SANITIZED_VALUE);
  }

  /** Masks a key, unless the caller has sent it. */
  String name(String name, Parameters request) {
    boolean isSent =
        Stream.of("name", "prefix")
            .flatMap(one -> request.optional(one).stream())
            .anyMatch(name::equals);
    return isShown || isSent || name.isEmpty() ? name : SanitizableData.SANITIZED_VALUE;
  }

  /**
   * A function may match the name that {@code env} shows, or the key with or without its namespace.
   */
  String setting(Bytes prefix, String name, Bytes value) {
    String text = Fields.text(value);
    String shown = value(name.replace('/', '.'), text);
    String key = prefix.utf8() + name;
    if (shown.equals(text) && !namespace.isEmpty()) {
      shown = value(namespace + key, text);
    }
    return shown.equals(text) ? value(key, text) : shown;
  }

  /** Masks {@code error} also if {@code payload} is masked, because it may quote that. */
  String error(String queue, String payload, String error) {
    return value(queue, payload).equals(payload)
        ? value(queue, error)
        : SanitizableData.SANITIZED_VALUE;
  }
}
