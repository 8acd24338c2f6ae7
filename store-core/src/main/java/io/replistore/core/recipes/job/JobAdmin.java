package io.replistore.core.recipes.job;

import io.replistore.api.Bytes;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.recipes.admin.AdminScope;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.recipes.session.RecipeKind;
import java.time.Instant;
import java.util.Optional;

/** Lists the scheduled jobs, and requests reruns from their owners. */
public record JobAdmin(AdminScope scope) {
  public Page<JobSummary> jobs(PageOptions page) {
    return scope.page(RecipeKind.JOB, page, this::describe);
  }

  private Optional<JobSummary> describe(String id) {
    StoredJob job = StoredJob.of(scope.stream(RecipeKind.JOB.keys(id).all()));
    return job.records().isEmpty() ? Optional.empty() : job.summary(id);
  }

  public boolean rerun(String job, Instant due) {
    return scope.logged(
        "rerun",
        "job=" + MessageText.quoted(job) + " due=" + due,
        () -> request(RecipeKind.JOB.keys(job), due));
  }

  private boolean request(RecipeKeys keys, Instant due) {
    scope.checkWrite("rerun", keys.all());
    StoredJob job = StoredJob.of(scope.store().kv().stream(keys.all()));
    if (!job.hasFailed(due)) {
      return false;
    }
    Bytes key = JobKeys.request(keys, due);
    Optional<RerunRequest> earlier =
        job.requests().stream().filter(request -> request.key().equals(key)).findAny();
    if (earlier.filter(job::isPending).isPresent()) {
      return false;
    }
    // An owner may delete the finished request meanwhile; only a newer one is a conflict.
    long newer = earlier.map(RerunRequest::revision).orElse(0L) + 1;
    return scope
        .store()
        .txn()
        .when(Compare.modRevision(key).isLessThan(newer))
        .then(Op.put(key, Bytes.empty()))
        .commit()
        .succeeded();
  }
}
