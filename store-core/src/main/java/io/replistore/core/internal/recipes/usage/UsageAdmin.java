package io.replistore.core.internal.recipes.usage;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.core.internal.recipes.admin.AdminScope;

/** Quota usage by prefix. */
public record UsageAdmin(AdminScope scope) {
  /** Needs read access to the whole prefix, because any sum would reveal its unreadable keys. */
  public Usage usage(Bytes prefix) {
    KeyRange keys = prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix);
    scope.checkRead("usage", keys);
    return MemberExtensions.of(scope.store().async()).usage(keys, prefix.length());
  }
}
