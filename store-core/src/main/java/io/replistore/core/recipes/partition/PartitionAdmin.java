package io.replistore.core.recipes.partition;

import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.core.recipes.admin.AdminScope;

public record PartitionAdmin(AdminScope scope) {
  public Page<PartitionGroupStatus> partitionGroups(PageOptions page) {
    throw new UnsupportedOperationException();
  }
}
