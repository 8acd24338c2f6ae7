package io.replistore.gateway.auth;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A user of the store.
 *
 * @param password the hash; empty if the user can only authenticate by certificate
 * @param since the auth revision at which the password was set; older tokens are invalid
 * @param roles the role names
 */
public record User(Optional<String> password, long since, SortedSet<String> roles) {
  /** The user that must exist before authentication can be enabled. */
  public static final String ROOT = "root";

  /** Copies {@code roles}. */
  public User {
    roles = new TreeSet<>(roles);
  }

  public User with(String role) {
    SortedSet<String> more = new TreeSet<>(roles);
    more.add(role);
    return new User(password, since, more);
  }

  public User without(String role) {
    SortedSet<String> fewer = new TreeSet<>(roles);
    fewer.remove(role);
    return new User(password, since, fewer);
  }

  /** Whether the user may do everything. */
  public boolean isRoot() {
    return roles.contains(Role.ROOT);
  }
}
