package io.replistore.api.admin;

import io.replistore.api.KeyRange;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Specifies the user on whose behalf an {@link Admin} works. A server sets these options when it
 * offers administration to its own users.
 *
 * @param user the name that appears in the log and in the history of configurations; empty if
 *     unknown
 * @param readable whether the user may read all keys in a range
 * @param writable whether the user may write all keys in a range
 */
public record AdminOptions(
    String user, Predicate<KeyRange> readable, Predicate<KeyRange> writable) {
  /** The default options name no user, and allow everything that the store allows. */
  public static final AdminOptions DEFAULT = new AdminOptions("", range -> true, range -> true);

  /** Checks that no component is null. */
  public AdminOptions {
    Objects.requireNonNull(user, "user");
    Objects.requireNonNull(readable, "readable");
    Objects.requireNonNull(writable, "writable");
  }

  /** Attributes operations to {@code name}. */
  public AdminOptions user(String name) {
    return new AdminOptions(name, readable, writable);
  }

  /** Shows only recipes whose keys pass {@code check}. */
  public AdminOptions readable(Predicate<KeyRange> check) {
    return new AdminOptions(user, check, writable);
  }

  /** Changes only recipes whose keys are readable and pass {@code check}. */
  public AdminOptions writable(Predicate<KeyRange> check) {
    return new AdminOptions(user, readable, check);
  }
}
