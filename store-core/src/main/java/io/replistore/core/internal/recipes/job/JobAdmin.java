package io.replistore.core.internal.recipes.job;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the scheduled jobs, requests reruns from their owners, and dismisses failures and removed
 * jobs.
 */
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
        () -> request(RecipeKind.JOB.keys(job), due, due) > 0);
  }

  public int rerun(String job, Instant first, Instant last) {
    checkOrder(first, last);
    return scope.logged(
        "rerun", subject(job, first, last), () -> request(RecipeKind.JOB.keys(job), first, last));
  }

  public boolean dismiss(String job, Instant first, Instant last) {
    checkOrder(first, last);
    return scope.logged(
        "dismiss", subject(job, first, last), () -> dismiss(RecipeKind.JOB.keys(job), first, last));
  }

  /**
   * Deletes all keys of a job.
   *
   * @param isInUse gets the job, and the tokens of the owners that have not released it
   */
  public boolean dismissJob(String job, BiPredicate<JobSummary, Set<Long>> isInUse) {
    return scope.logged("dismiss", "job=" + MessageText.quoted(job), () -> delete(job, isInUse));
  }

  private boolean delete(String id, BiPredicate<JobSummary, Set<Long>> isInUse) {
    KeyRange keys = RecipeKind.JOB.keys(id).all();
    scope.checkWrite("dismiss", keys);
    List<KeyValue> stored = scope.store().kv().stream(keys).toList();
    StoredJob job = StoredJob.of(stored.stream());
    Set<Long> owners =
        job.records().values().stream()
            .filter(record -> !record.isReleased())
            .map(JobRecord::token)
            .collect(Collectors.toSet());
    if (job.records().isEmpty()
        || job.summary(id).filter(found -> !isInUse.test(found, owners)).isEmpty()) {
      return false;
    }
    // An owner that has arrived meanwhile has written its record.
    return scope
        .store()
        .txn()
        .when(JobKeys.isUnchanged(keys, stored))
        .then(Op.delete(keys))
        .commit()
        .succeeded();
  }

  private static void checkOrder(Instant first, Instant last) {
    if (last.isBefore(first)) {
      throw new InvalidArgumentException(
          "last", last.toString(), "must not be before the first due time, " + first);
    }
  }

  private static String subject(String job, Instant first, Instant last) {
    return "job=" + MessageText.quoted(job) + " first=" + first + " last=" + last;
  }

  private StoredJob read(String operation, RecipeKeys keys) {
    scope.checkWrite(operation, keys.all());
    return StoredJob.of(scope.store().kv().stream(keys.all()));
  }

  /** Owners start requests in the order of their revisions, so each one is a write of its own. */
  private int request(RecipeKeys keys, Instant first, Instant last) {
    StoredJob job = read("rerun", keys);
    Map<Bytes, RerunRequest> earlier = new HashMap<>();
    job.requests().forEach(request -> earlier.put(request.key(), request));
    int requested = 0;
    for (long due : job.failedBetween(millis(first), millis(last), PageOptions.LIMIT_MAX)) {
      Bytes key = JobKeys.request(keys, Instant.ofEpochMilli(due));
      RerunRequest before = earlier.get(key);
      if ((before == null || !job.isPending(before)) && put(key, before)) {
        requested++;
      }
    }
    return requested;
  }

  /** An owner may delete the finished request meanwhile; only a newer one is a conflict. */
  private boolean put(Bytes key, @Nullable RerunRequest finished) {
    return scope
        .store()
        .txn()
        .when(Compare.modRevision(key).isLessThan(finished == null ? 1 : finished.revision() + 1))
        .then(Op.put(key, Bytes.empty()))
        .commit()
        .succeeded();
  }

  private boolean dismiss(RecipeKeys keys, Instant first, Instant last) {
    List<JobSummary.FailedRuns> open = read("dismiss", keys).failures(millis(first), millis(last));
    if (open.isEmpty()) {
      return false;
    }
    // Only up to the latest known failure, or a time in the future would hide later ones.
    long to = open.stream().mapToLong(runs -> runs.last().toEpochMilli()).max().orElseThrow();
    Bytes key = JobKeys.dismissal(keys, open.getFirst().first().toEpochMilli(), to);
    scope.store().kv().put(key, Bytes.empty());
    return true;
  }

  /** No run is due outside these bounds, and the milliseconds of other times may overflow. */
  private static long millis(Instant time) {
    return Times.min(Times.max(time, Instant.ofEpochMilli(-1)), Times.NEVER).toEpochMilli();
  }
}
