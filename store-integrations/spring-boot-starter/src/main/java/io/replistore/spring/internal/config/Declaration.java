package io.replistore.spring.internal.config;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/**
 * A property that a class or a placeholder asks for.
 *
 * @param name as it is looked up; only a canonical name also finds other spellings
 * @param defaultValue that of an annotation
 * @param field the masked value in the application's own object; a default only if nothing has set
 *     it
 * @param list the outermost list that it is a part of; a list comes from one source as a whole
 */
record Declaration(
    String name,
    ResolvableType type,
    Optional<String> defaultValue,
    Optional<String> field,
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
