package io.replistore.core.recipes.job;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.core.recipes.admin.AdminScope;
import java.time.Instant;

public record JobAdmin(AdminScope scope) {
  public Page<JobSummary> jobs(PageOptions page) {
    throw new UnsupportedOperationException();
  }

  public boolean rerun(String job, Instant due) {
    throw new UnsupportedOperationException();
  }
}
