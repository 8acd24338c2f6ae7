package io.replistore.gateway.auth;

import io.replistore.api.KeyRange;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Wire;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client's permissions. The require methods throw the rejection that the client receives. */
public final class Access {
  private static final long NEVER = -1;

  /** For all clients while authentication is disabled. */
  public static final Access UNLIMITED = new Access(null, NEVER, true, Set.of(), List.of());

  /** For unauthenticated clients. */
  static final Access NOBODY = new Access(null, NEVER, false, Set.of(), List.of());

  private final @Nullable String name;
  private final long since;
  private final boolean isRoot;
  private final Set<String> roles;
  private final PermittedRanges readable;
  private final PermittedRanges writable;

  private Access(
      @Nullable String name,
      long since,
      boolean isRoot,
      Set<String> roles,
      List<Permission> permissions) {
    this.name = name;
    this.since = since;
    this.isRoot = isRoot;
    this.roles = roles;
    this.readable = ranges(permissions, Permission.Type.WRITE);
    this.writable = ranges(permissions, Permission.Type.READ);
  }

  static Access of(String name, User user, List<Permission> permissions) {
    return new Access(name, user.since(), user.isRoot(), user.roles(), permissions);
  }

  /** For a client whose certificate names an unknown user. */
  static Access ofUnknownUser(String name) {
    return new Access(name, NEVER, false, Set.of(), List.of());
  }

  private static PermittedRanges ranges(List<Permission> permissions, Permission.Type other) {
    return new PermittedRanges(
        permissions.stream()
            .filter(permission -> permission.getPermType() != other)
            .map(permission -> Wire.range(permission.getKey(), permission.getRangeEnd()))
            .toList());
  }

  /** The name of the user; null if the client has none. */
  public @Nullable String name() {
    return name;
  }

  /** Whether the password of the user was set at that auth revision. */
  boolean isSince(long revision) {
    return since == revision;
  }

  /** Whether the user still exists, and its password was not set again. */
  boolean hasPasswordOf(Access before) {
    return since == before.since;
  }

  /** Whether nothing has to be checked. */
  public boolean isUnlimited() {
    return isRoot;
  }

  /** The client must be a user. */
  public void requireUser() {
    if (!isRoot && name == null) {
      throw EtcdStatus.USER_EMPTY.exception();
    }
  }

  /** The client must have the root role. */
  public void requireRoot() {
    requireUser();
    if (!isRoot) {
      throw (since == NEVER ? EtcdStatus.USER_NOT_FOUND : EtcdStatus.NOT_PERMITTED).exception();
    }
  }

  /** The client must have the root role, or be that user. */
  public void requireRootOrUser(String user) {
    if (!user.equals(name)) {
      requireRoot();
    }
  }

  /** The client must have the root role, or that role. */
  public void requireRootOrRole(String role) {
    if (!roles.contains(role)) {
      requireRoot();
    }
  }

  /** The client must be allowed to read all of {@code range}. */
  public void requireRead(KeyRange range) {
    require(mayRead(range));
  }

  /** The client must be allowed to write all of {@code range}. */
  public void requireWrite(KeyRange range) {
    require(mayWrite(range));
  }

  public boolean mayRead(KeyRange range) {
    return isRoot || readable.contains(range);
  }

  public boolean mayWrite(KeyRange range) {
    return isRoot || writable.contains(range);
  }

  /** All keys that the client may read, as ordered ranges that do not overlap. */
  public List<KeyRange> readable() {
    return isRoot ? List.of(KeyRange.all()) : readable.all();
  }

  /** All keys that the client may not read. */
  public List<KeyRange> unreadable() {
    return readable.others();
  }

  /** All keys that the client may not write. */
  public List<KeyRange> unwritable() {
    return writable.others();
  }

  /** The smallest range that contains all keys that the client may write. */
  public KeyRange writableSpan() {
    return isRoot ? KeyRange.all() : writable.span();
  }

  private void require(boolean isPermitted) {
    requireUser();
    if (!isPermitted) {
      throw EtcdStatus.NOT_PERMITTED.exception();
    }
  }
}
