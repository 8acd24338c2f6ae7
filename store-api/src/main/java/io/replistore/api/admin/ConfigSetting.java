package io.replistore.api.admin;

import io.replistore.api.Bytes;
import java.util.Optional;

/**
 * A name of a configuration, and how this instance uses it. The values may be secret.
 *
 * <p>The names of a {@code ConfigReader} are those that it has asked for with the current values,
 * so a branch that it skips is missing. If it keeps the {@code ConfigValues}, later lookups add
 * only names that are stored. Without any valid values, the list ends at the name that fails.
 *
 * @param name the key without the prefix; pass it to {@link Admin#change}
 * @param type the simple name of the Java type that the application asks for, such as {@code int}
 *     or {@code Duration}; empty if unknown
 * @param defaultValue what applies without a stored value; empty if there is none, or it is unknown
 * @param effectiveValue what this instance uses; empty if there is none, or it is unknown
 * @param state whether the stored value is in effect, and otherwise why not
 * @param related for {@link State#UNREAD} and {@link State#UNKNOWN}, the closest name that is read;
 *     for {@link State#OVERRIDDEN}, the spelling that wins, if that is stored too
 */
public record ConfigSetting(
    String name,
    String type,
    Optional<Bytes> defaultValue,
    Optional<Bytes> effectiveValue,
    State state,
    Optional<String> related) {
  /** Whether a stored value is in effect. Later releases may add constants. */
  public enum State {
    /** A start has failed, so the instance uses the value of the last successful start. */
    FALLBACK,
    /** A bean may still have an older value, until the instance restarts. */
    STALE,
    /**
     * Spring has read the property before the store opened, and that reader lacks the stored value
     * even after a restart. There is an effective value only if later beans have received it.
     */
    READ_EARLY,
    /** Another spelling of the name wins, or a source such as an environment variable. */
    OVERRIDDEN,
    /** The instance rejects the stored values, or has not applied them yet. */
    PENDING,
    /** The application has received the stored value. */
    IN_EFFECT,
    /** No value is stored, and the application uses the default. */
    DEFAULT,
    /** Nothing shows that the value is used, but code may read it without a view noticing. */
    UNKNOWN,
    /** No view on this instance reads the name. */
    UNREAD
  }
}
