package io.replistore.spring.internal.config;

import io.replistore.core.internal.recipes.config.DurationText;
import io.replistore.spring.internal.config.binding.SetterTypes;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/**
 * Masks values from outside the store. Access to a configuration must not reveal the passwords in
 * the application's files, environment and fields, so only types that hold no such text are shown.
 */
final class ShownText {
  private ShownText() {}

  static String of(Class<?> type, String value) {
    return isShown(ClassUtils.resolvePrimitiveIfNecessary(type)) ? value : SourceLookup.HIDDEN;
  }

  /** Calls no method of the application. Empty if an operator could not type such a value. */
  static Optional<String> ofField(Object value) {
    if (value instanceof Enum<?> constant) {
      return Optional.of(constant.name());
    }
    if (value instanceof Duration duration) {
      return Optional.of(DurationText.of(duration));
    }
    boolean isShared = ConfiguredBean.isSharedType(value.getClass());
    if (value instanceof Collection<?> all) {
      return Optional.of(isShared && all.isEmpty() ? "" : SourceLookup.HIDDEN);
    }
    return Optional.of(value.getClass())
        .filter(SetterTypes::isSimple)
        .map(type -> isShared && isShown(type) ? value.toString() : SourceLookup.HIDDEN);
  }

  private static boolean isShown(Class<?> type) {
    return type.isEnum()
        || Number.class.isAssignableFrom(type)
        || List.of(Boolean.class, Duration.class, DataSize.class).contains(type);
  }
}
