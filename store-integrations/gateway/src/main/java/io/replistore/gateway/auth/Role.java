package io.replistore.gateway.auth;

import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A named set of permissions.
 *
 * @param permissions key ranges, ordered by first key
 */
public record Role(List<Permission> permissions) {
  /** The role that may do everything. */
  public static final String ROOT = "root";

  public static final Role EMPTY = new Role(List.of());

  /** Copies {@code permissions} if it is mutable. */
  public Role {
    permissions = List.copyOf(permissions);
  }

  /** A copy with {@code permission}, which replaces any for the same keys. */
  public Role with(Permission permission) {
    List<Permission> all =
        new ArrayList<>(without(permission.getKey(), permission.getRangeEnd()).permissions());
    all.add(permission);
    all.sort(
        Comparator.comparing(Permission::getKey, ByteString.unsignedLexicographicalComparator()));
    return new Role(all);
  }

  /** A copy without the permission for these keys. */
  public Role without(ByteString key, ByteString end) {
    return new Role(
        permissions.stream()
            .filter(one -> !(one.getKey().equals(key) && one.getRangeEnd().equals(end)))
            .toList());
  }
}
