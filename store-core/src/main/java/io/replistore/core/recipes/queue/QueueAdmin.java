package io.replistore.core.recipes.queue;

import io.replistore.api.admin.ClaimedItem;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.core.recipes.admin.AdminScope;
import java.util.Collection;

public record QueueAdmin(AdminScope scope, QueueKind kind) {
  public Page<QueueStatus> queues(PageOptions page) {
    throw new UnsupportedOperationException();
  }

  public Page<ClaimedItem> claims(String queue, PageOptions page) {
    throw new UnsupportedOperationException();
  }

  public Page<DeadItem> deadLetters(String queue, PageOptions page) {
    throw new UnsupportedOperationException();
  }

  public int redrive(String queue, Collection<String> ids) {
    throw new UnsupportedOperationException();
  }

  public int discard(String queue, Collection<String> ids) {
    throw new UnsupportedOperationException();
  }
}
