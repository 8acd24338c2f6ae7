package io.replistore.gateway.auth;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Op;
import io.replistore.gateway.auth.UserStore.Change;
import io.replistore.gateway.auth.UserStore.Edit;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Wire;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Changes to users and roles, with etcd's rules. */
public final class UserChanges {
  private static final int SECRET_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private UserChanges() {}

  /** Enables authentication, and invalidates all older tokens. */
  public static Edit enable() {
    Bytes secret = newSecret();
    return users -> {
      User root = users.user(User.ROOT).orElseThrow(EtcdStatus.ROOT_NOT_FOUND::exception);
      if (!root.isRoot()) {
        throw EtcdStatus.ROOT_ROLE_MISSING.exception();
      }
      return new Change(
          users.isOn() ? users.state() : new AuthState(true, users.revision(), secret), List.of());
    };
  }

  /** Gives root its role and the hashed {@code password}, and enables authentication, if off. */
  static Edit enableWithRoot(String password) {
    Bytes secret = newSecret();
    return users -> {
      if (users.isOn()) {
        return new Change(users.state(), List.of());
      }
      long revision = users.revision() + 1;
      TreeSet<String> roles = new TreeSet<>(List.of(Role.ROOT));
      users.user(User.ROOT).ifPresent(root -> roles.addAll(root.roles()));
      return new Change(
          new AuthState(true, revision, secret),
          List.of(put(User.ROOT, new User(Optional.of(password), revision, roles))));
    };
  }

  /** Creates the secret for tokens if there is none, as after a restore of an etcd snapshot. */
  static Edit addSecret() {
    Bytes secret = newSecret();
    return users -> {
      AuthState state = users.state();
      boolean isMissing = state.isOn() && state.secret().isEmpty();
      return new Change(
          isMissing ? new AuthState(true, state.revision(), secret) : state, List.of());
    };
  }

  private static Bytes newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    RANDOM.nextBytes(secret);
    return Bytes.of(secret);
  }

  public static Edit disable() {
    return users ->
        new Change(
            users.isOn()
                ? new AuthState(false, users.revision() + 1, Bytes.empty())
                : users.state(),
            List.of());
  }

  /** Adds a user; without a {@code password}, it can only authenticate by certificate. */
  public static Edit addUser(String name, Optional<String> password) {
    if (name.isEmpty()) {
      throw EtcdStatus.USER_EMPTY.exception();
    }
    return users -> {
      if (users.user(name).isPresent()) {
        throw EtcdStatus.USER_EXISTS.exception();
      }
      return next(
          users, put(name, new User(password, users.revision() + 1, new TreeSet<String>())));
    };
  }

  /** Removes a user, and invalidates its tokens. */
  public static Edit deleteUser(String name) {
    return users -> {
      requireManaged(users, name.equals(User.ROOT));
      user(users, name);
      return next(users, Op.delete(Users.userKey(name)));
    };
  }

  /** Changes a user's password, and invalidates its tokens. */
  public static Edit changePassword(String name, String password) {
    return users -> {
      User user = user(users, name);
      return next(
          users,
          put(
              name,
              new User(
                  user.password().map(before -> password), users.revision() + 1, user.roles())));
    };
  }

  /** Grants a role to a user; a no-op if already granted. */
  public static Edit grantRole(String name, String role) {
    return users -> {
      User user = user(users, name);
      if (!role.equals(Role.ROOT)) {
        role(users, role);
      }
      return user.roles().contains(role)
          ? new Change(users.state(), List.of())
          : next(users, put(name, user.with(role)));
    };
  }

  public static Edit revokeRole(String name, String role) {
    return users -> {
      requireManaged(users, name.equals(User.ROOT) && role.equals(Role.ROOT));
      User user = user(users, name);
      if (!user.roles().contains(role)) {
        throw EtcdStatus.ROLE_NOT_GRANTED.exception();
      }
      return next(users, put(name, user.without(role)));
    };
  }

  public static Edit addRole(String name) {
    if (name.isEmpty()) {
      throw EtcdStatus.ROLE_EMPTY.exception();
    }
    return users -> {
      if (users.role(name).isPresent()) {
        throw EtcdStatus.ROLE_EXISTS.exception();
      }
      return next(users, put(name, Role.EMPTY));
    };
  }

  /**
   * Revokes a role from at most {@code usersMax} users, since a transaction has a limit, and
   * removes it if no other user has it. Repeat it until the role is gone.
   */
  public static Edit deleteRole(String name, int usersMax) {
    return users -> {
      requireManaged(users, name.equals(Role.ROOT));
      role(users, name);
      List<Op> ops = new ArrayList<>();
      for (String holder : users.userNames()) {
        User user = user(users, holder);
        if (user.roles().contains(name)) {
          if (ops.size() == usersMax) {
            return next(users, ops.toArray(Op[]::new));
          }
          ops.add(put(holder, user.without(name)));
        }
      }
      ops.add(Op.delete(Users.roleKey(name)));
      return next(users, ops.toArray(Op[]::new));
    };
  }

  /** Adds a permission to a role, or replaces the one for the same keys. */
  public static Edit grantPermission(String name, Permission permission) {
    if (!isRange(permission)) {
      throw EtcdStatus.AUTH_MANAGEMENT.exception();
    }
    return users -> next(users, put(name, role(users, name).with(permission)));
  }

  private static boolean isRange(Permission permission) {
    return !permission.getKey().isEmpty()
        && permission.getPermType() != Permission.Type.UNRECOGNIZED
        && !Wire.range(permission.getKey(), permission.getRangeEnd()).equals(KeyRange.none());
  }

  public static Edit revokePermission(String name, ByteString key, ByteString end) {
    return users -> {
      Role before = role(users, name);
      Role after = before.without(key, end);
      if (after.equals(before)) {
        throw EtcdStatus.PERMISSION_NOT_GRANTED.exception();
      }
      return next(users, put(name, after));
    };
  }

  /** A user who can manage users must remain. */
  private static void requireManaged(Users users, boolean endsThat) {
    if (users.isOn() && endsThat) {
      throw EtcdStatus.AUTH_MANAGEMENT.exception();
    }
  }

  private static User user(Users users, String name) {
    return users.user(name).orElseThrow(EtcdStatus.USER_NOT_FOUND::exception);
  }

  private static Role role(Users users, String name) {
    return users.role(name).orElseThrow(EtcdStatus.ROLE_NOT_FOUND::exception);
  }

  private static Op put(String name, User user) {
    return Op.put(Users.userKey(name), AuthCodec.of(user));
  }

  private static Op put(String name, Role role) {
    return Op.put(Users.roleKey(name), AuthCodec.of(role));
  }

  private static Change next(Users before, Op... ops) {
    return new Change(before.state().next(), List.of(ops));
  }
}
