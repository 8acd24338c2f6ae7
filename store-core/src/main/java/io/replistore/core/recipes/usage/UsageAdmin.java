package io.replistore.core.recipes.usage;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Usage;
import io.replistore.core.recipes.admin.AdminScope;

public record UsageAdmin(AdminScope scope) {
  public Usage usage(Bytes prefix) {
    throw new UnsupportedOperationException();
  }
}
