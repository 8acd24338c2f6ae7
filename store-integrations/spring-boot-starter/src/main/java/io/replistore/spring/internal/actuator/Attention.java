package io.replistore.spring.internal.actuator;

import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.FailedRuns;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.internal.job.JobDelays;
import io.replistore.api.internal.job.JobFailures;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What an operator should look at, each with the view that has the details. Quotes no values. */
final class Attention {
  /** Shorter waits are normal during a failover or a deployment. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  private static final int QUOTA_PERCENT_MAX = 80;

  /** For each view, so that many problems of one kind do not hide the others. */
  private static final int PROBLEMS_MAX = 20;

  private final Set<Map<String, Object>> problems = new LinkedHashSet<>();
  private final Map<String, Integer> counts = new HashMap<>();

  List<Map<String, Object>> problems() {
    return List.copyOf(problems);
  }

  void lock(LockStatus lock) {
    if (lock.waiterCount() > 0 && lock.heldFor().compareTo(WAIT_MAX) >= 0) {
      add(
          "%s '%s' has been held for %s; waiters: %s"
              .formatted(
                  Fields.text(lock.kind()),
                  lock.name(),
                  Fields.text(lock.heldFor()),
                  lock.waiterCount()),
          "locks",
          query("name", lock.name()));
    }
  }

  void queue(QueueStatus queue) {
    String subject = "queue '" + queue.name() + "'";
    String query = query("name", queue.name()) + "&kind=" + Fields.text(queue.kind());
    if (queue.deadLetters() > 0) {
      add(subject + " has dead letters: " + queue.deadLetters(), "dead-letters", query);
    }
    if (queue.oldestAge().compareTo(WAIT_MAX) >= 0) {
      add(
          subject + " has an item that is " + Fields.text(queue.oldestAge()) + " old",
          "claims",
          query);
    }
  }

  void job(JobSummary job) {
    String subject = "job '" + job.name() + "'";
    String query = query("prefix", job.id());
    Instant now = Instant.now();
    JobFailures.toShow(job, now)
        .map(run -> subject + " due at " + run.due() + ": " + run.outcome())
        .ifPresent(problem -> add(problem + inTotal(job.failures()), "jobs", query));
    JobDelays.overdueSince(job, now)
        .ifPresent(due -> add(subject + " is overdue since " + due, "jobs", query));
  }

  /** Such as {@code "; 9 missed runs, from ... to ..."}. Empty without series. */
  private static String inTotal(List<FailedRuns> series) {
    if (series.isEmpty()) {
      return "";
    }
    long count = series.stream().mapToLong(FailedRuns::count).sum();
    long missed = series.stream().filter(runs -> runs.outcome() == Outcome.MISSED).count();
    String kind = missed == 0 ? "failed" : missed == series.size() ? "missed" : "missed or failed";
    if (count == 1) {
      return "; 1 " + kind + " run";
    }
    Instant last = Collections.max(series.stream().map(FailedRuns::last).toList());
    return "; " + count + " " + kind + " runs, from " + series.get(0).first() + " to " + last;
  }

  void group(PartitionGroupStatus group) {
    if (group.unowned() > 0) {
      add(
          "group '" + group.name() + "' has unowned partitions: " + group.unowned(),
          "partitions",
          query("prefix", group.name()));
    }
  }

  void configuration(ConfigStatus status) {
    String subject = "configuration '" + status.prefix().utf8() + "'";
    String query = query("prefix", status.prefix().utf8());
    if (status.rejection().isPresent()) {
      add(subject + " is rejected by this instance", "configurations", query);
    }
    if (!status.unread().isEmpty()) {
      add(
          subject + " has keys that this instance does not read: " + status.unread().size(),
          "configurations",
          query);
    }
  }

  void quota(StoreStatus status, long reclaimableBytes) {
    long bytes = status.liveBytes() - reclaimableBytes;
    long percent = status.quotaBytes() > 0 ? 100 * bytes / status.quotaBytes() : 0;
    if (percent >= QUOTA_PERCENT_MAX) {
      list("the store uses " + percent + " % of its quota", "usage");
    }
  }

  /** What was not checked must not look healthy. */
  void unchecked(String view, String reason) {
    list("the check of " + view + " is incomplete: " + reason, view);
  }

  private void add(String problem, String view, String query) {
    int count = counts.merge(view, 1, Integer::sum);
    if (count <= PROBLEMS_MAX) {
      list(problem, view + query);
    } else if (count == PROBLEMS_MAX + 1) {
      list(problem + " (any further problems of this kind are omitted)", view + query);
    }
  }

  private void list(String problem, String see) {
    problems.add(new Fields().put("problem", problem).put("see", see).toMap());
  }

  private static String query(String name, String value) {
    return "?" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
  }
}
