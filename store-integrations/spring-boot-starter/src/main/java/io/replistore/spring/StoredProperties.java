package io.replistore.spring;

import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.StoreException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.util.StringUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** The values under a prefix as Spring properties, and their binding errors in terms of keys. */
final class StoredProperties {
  private final String prefix;
  private final Map<String, Object> properties = new LinkedHashMap<>();
  private final Map<ConfigurationPropertyName, String> descriptions = new HashMap<>();

  /** Converts {@code values}; {@code root} is prepended to each property name. */
  StoredProperties(String prefix, ConfigValues values, String root) {
    this.prefix = prefix;
    for (String name : values.names()) {
      String value = values.find(name).orElseThrow().utf8().strip();
      String property = root + dotted(name);
      properties.put(property, value);
      descriptions.put(
          ConfigurationPropertyName.adapt(property, '.'),
          "key \"" + prefix + name + "\" has the invalid value \"" + value + "\"");
    }
  }

  /** Replaces slashes with dots, except in the brackets around a map key. */
  private static String dotted(String name) {
    return StringUtils.trimLeadingCharacter(name, '/').replaceAll("/(?![^\\[]*])", ".");
  }

  Map<String, Object> asMap() {
    return Collections.unmodifiableMap(properties);
  }

  /** Whether there is a property at or below {@code name}. */
  boolean hasAnyIn(String name) {
    ConfigurationPropertyName parent = ConfigurationPropertyName.adapt(name, '.');
    return descriptions.keySet().stream()
        .anyMatch(own -> parent.equals(own) || parent.isAncestorOf(own));
  }

  /** {@code failure} with a message that names the key, the value and the reason. */
  IllegalArgumentException explain(BindException failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    if (cause instanceof BindValidationException invalid) {
      ConfigurationPropertyName parent = invalid.getValidationErrors().getName();
      return new IllegalArgumentException(
          invalid.getValidationErrors().getAllErrors().stream()
              .map(error -> explain(parent, error))
              .collect(Collectors.joining("; ")),
          failure);
    }
    ConfigurationProperty property = failure.getProperty();
    String subject =
        descriptions.getOrDefault(
            property == null ? failure.getName() : property.getName(), allValues());
    return new IllegalArgumentException(subject + ": " + reason(failure, cause), failure);
  }

  /** Lists the constants of an enum, unless the application's converter gave its own reason. */
  private static String reason(BindException failure, Throwable root) {
    if (String.valueOf(root.getMessage()).startsWith("No enum constant")) {
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        if (cause instanceof ConversionFailedException conversion
            && conversion.getTargetType().getType().isEnum()) {
          return "must be " + PropertyFormats.expected(conversion.getTargetType().getType());
        }
      }
    }
    String type = failure.getTarget().getType().toClass().getSimpleName();
    return "cannot bind to " + type + ": " + StoreException.describe(root);
  }

  private String explain(ConfigurationPropertyName parent, ObjectError error) {
    String reason = Objects.requireNonNullElse(error.getDefaultMessage(), "" + error.getCode());
    if (!(error instanceof FieldError field)) {
      return allValues() + ": " + reason;
    }
    String stored =
        descriptions.get(ConfigurationPropertyName.adapt(parent + "." + field.getField(), '.'));
    return stored != null
        ? stored + ": " + reason
        : allValues()
            + ": "
            + field.getField()
            + " is \""
            + field.getRejectedValue()
            + "\": "
            + reason;
  }

  private String allValues() {
    return "the values under \"" + prefix + "\" are invalid";
  }
}
