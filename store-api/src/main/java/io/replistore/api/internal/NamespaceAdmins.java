package io.replistore.api.internal;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;

/** Opens the {@link Admin} of a namespace for a user of the enclosing store. */
public final class NamespaceAdmins {
  private NamespaceAdmins() {}

  /** The checks of {@code user} get the keys of {@code store}. The namespace may be empty. */
  public static Admin of(ReplicatedStore store, Bytes namespace, AdminOptions user) {
    if (namespace.isEmpty()) {
      return store.coordination().admin(defaults -> user);
    }
    AdminOptions inside =
        user.readable(keys -> user.readable().test(whole(namespace, keys)))
            .writable(keys -> user.writable().test(whole(namespace, keys)));
    return store.namespace(namespace).coordination().admin(defaults -> inside);
  }

  private static KeyRange whole(Bytes namespace, KeyRange keys) {
    Bytes end = keys.endExclusive();
    return end == null
        ? KeyRange.prefix(namespace)
        : KeyRange.closedOpen(namespace.concat(keys.start()), namespace.concat(end));
  }
}
