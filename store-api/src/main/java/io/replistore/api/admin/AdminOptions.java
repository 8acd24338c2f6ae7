package io.replistore.api.admin;

import io.replistore.api.KeyRange;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * On whose behalf an {@link Admin} works, for a server that offers it to its own users.
 *
 * @param user named in the log and in the history of configurations; empty if unknown
 * @param readable whether the user may read all keys in a range
 * @param writable whether the user may write all keys in a range
 * @since 0.5.0
 */
public record AdminOptions(
    String user, Predicate<KeyRange> readable, Predicate<KeyRange> writable) {
  /** No user, and the access of the store itself. */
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
