package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.core.recipes.admin.AdminScope;
import java.util.List;

public record ConfigAdmin(AdminScope scope) {
  public Page<ConfigStatus> configurations(PageOptions page) {
    throw new UnsupportedOperationException();
  }

  public List<ConfigChange> history(Bytes prefix) {
    throw new UnsupportedOperationException();
  }

  public Revision revert(Bytes prefix, Revision revision) {
    throw new UnsupportedOperationException();
  }
}
