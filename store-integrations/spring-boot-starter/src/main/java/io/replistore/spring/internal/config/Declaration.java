package io.replistore.spring.internal.config;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/**
 * A property that a class or a placeholder asks for.
 *
 * @param name as it is looked up; only a canonical name also finds other spellings
 * @param defaultValue that of the code; the call may create an instance of the class
 * @param list the outermost list that it is a part of; a list comes from one source as a whole
 */
record Declaration(
    String name,
    ResolvableType type,
    Supplier<Optional<String>> defaultValue,
    @Nullable ConfigurationPropertyName list,
    Origin origin) {
  /**
   * What declares it.
   *
   * @param isListed whether to list it without a stored value; Spring itself declares hundreds
   * @param ignoresInvalid whether the binding skips a value that it cannot convert
   */
  record Origin(boolean isListed, boolean ignoresInvalid) {
    Origin unlisted() {
      return new Origin(false, ignoresInvalid);
    }
  }

  String typeName() {
    return type.toClass().getSimpleName();
  }

  ConfigurationPropertyName relaxed() {
    return StoredInputs.relaxed(name);
  }
}
