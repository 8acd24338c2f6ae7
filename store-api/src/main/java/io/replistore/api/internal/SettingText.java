package io.replistore.api.internal;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.error.StoreException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Explains why a stored value is not in effect. The texts contain no values. Only for Replistore's
 * own modules: it may change in any release.
 */
public final class SettingText {
  private static final int WARNINGS_MAX = 20;

  private SettingText() {}

  /** Empty if the instance uses what the store has. {@code names} masks a name. */
  public static Optional<String> note(ConfigSetting setting, UnaryOperator<String> names) {
    Optional<String> related = setting.related().map(names).map(MessageText::quoted);
    String closest = related.map(name -> "; the closest known name is " + name).orElse("");
    return Optional.ofNullable(
        switch (setting.state()) {
          case IN_EFFECT, DEFAULT -> null;
          case UNREAD -> "nothing on this instance reads it" + closest;
          case UNKNOWN ->
              "nothing shows that this instance uses it, but code may read it directly" + closest;
          case PENDING -> "this instance rejects the stored values, or has not applied them yet";
          case OVERRIDDEN ->
              related
                  .map(name -> "the key " + name + " overrides it; delete one of the two")
                  .orElse("an environment variable, a system property or an argument overrides it");
          case READ_EARLY ->
              (setting.effectiveValue().isPresent()
                      ? "beans have this value; only what reads it before the store opens, such as a condition, misses it"
                      : "Spring reads it before the store opens")
                  + "; set it in application.yml or the environment";
          case STALE -> "a bean may still have an older value; restart this instance";
          case FALLBACK ->
              "a start has failed, so it has its value of the last successful start; correct it";
        });
  }

  /**
   * The notes on the {@code changed} names and their other spellings. The change has succeeded, so
   * a failure to read them is a warning too.
   */
  public static List<String> warnings(
      Admin admin, Bytes prefix, Collection<String> changed, UnaryOperator<String> names) {
    Set<String> spellings = changed.stream().map(Names::letters).collect(Collectors.toSet());
    List<String> warnings = new ArrayList<>();
    try {
      for (ConfigSetting setting : admin.settings(prefix)) {
        if (spellings.contains(Names.letters(setting.name()))) {
          String name = MessageText.quoted(names.apply(setting.name()));
          note(setting, names).ifPresent(note -> warnings.add(name + ": " + note));
        }
      }
    } catch (StoreException e) {
      return List.of("cannot check whether the change is in effect; read the values again");
    }
    int more = warnings.size() - WARNINGS_MAX;
    if (more > 0) {
      warnings.subList(WARNINGS_MAX, warnings.size()).clear();
      warnings.add("and " + more + " more; read the values to see all");
    }
    return List.copyOf(warnings);
  }
}
