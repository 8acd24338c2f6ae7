package io.replistore.core.recipes.lock;

import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.coordination.FencingToken;
import io.replistore.core.recipes.admin.AdminScope;
import java.util.Optional;

public record LockAdmin(AdminScope scope, LockKind kind) {
  public Page<LockStatus> locks(PageOptions page) {
    throw new UnsupportedOperationException();
  }

  public Optional<LockStatus> lock(String name) {
    throw new UnsupportedOperationException();
  }

  public boolean release(String name, FencingToken token) {
    throw new UnsupportedOperationException();
  }
}
