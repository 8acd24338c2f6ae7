package io.replistore.spring.internal.config;

import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigSetting.State;
import io.replistore.spring.internal.config.KeyMatches.Match;
import io.replistore.spring.internal.config.binding.PropertyBinding;
import io.replistore.spring.internal.config.binding.StoredProperties;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Describes how a configuration bean uses its keys. Only its binding reads them, so it is known
 * which are unread.
 *
 * @param root the prefix of its properties
 */
record LiveSettings(String root, Class<?> type, PropertyBinding binding) {
  /**
   * @param value what {@code stored} was bound to; empty if that has failed
   * @param isLookedUp tests whether the binding has looked up a property
   */
  List<ConfigSetting> of(
      StoredProperties stored, Optional<Object> value, Predicate<String> isLookedUp) {
    ConfigurationProperties options =
        AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
    Declarations declarations = new Declarations(stored, binding, name -> false);
    declarations.addClass(
        StoredInputs.relaxed(root),
        type,
        false,
        value,
        new Declaration.Origin(true, options != null && options.ignoreInvalidFields()));
    Predicate<String> isRead = isLookedUp.and(name -> !declarations.isSkipped(name));
    return KeyMatches.of(stored, declarations.all()).stream()
        .map(match -> setting(match, stored, isRead))
        .toList();
  }

  private static ConfigSetting setting(
      Match match, StoredProperties stored, Predicate<String> isRead) {
    Optional<String> otherwise = match.declaredDefault().or(match::unboundField);
    if (match.entry() == null) {
      return match.setting(State.DEFAULT, otherwise, otherwise);
    }
    if (!isRead.test(match.entry().property()) || stored.isReplaced(match.entry())) {
      State state = match.winner() == null ? State.UNREAD : State.OVERRIDDEN;
      return match.setting(state, otherwise, Optional.empty());
    }
    return match.declaration() == null || match.isReceived()
        ? match.setting(State.IN_EFFECT, otherwise, match.stored())
        : match.setting(State.UNKNOWN, otherwise, Optional.empty());
  }
}
