package io.replistore.api.internal;

import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.FailedRuns;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.Problem.Kind;
import io.replistore.api.admin.Problem.Severity;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.internal.job.JobDelays;
import io.replistore.api.internal.job.JobFailures;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Decides what needs attention in one namespace, and passes each problem to {@code found}. */
public record ProblemRules(String namespace, Consumer<Problem> found) {
  /** Shorter waits are normal during a failover or a deployment. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  private static final Duration RECENT_CHANGE = Duration.ofHours(1);
  private static final Duration REMOVED_AFTER = Duration.ofDays(1);

  /** Callers that time out or only try leave no waiter, but a semaphore may have free permits. */
  void lock(LockStatus lock, ProblemCheck.Facts facts) {
    if (lock.heldFor().compareTo(WAIT_MAX) >= 0 && !facts.isLeadership(lock)) {
      boolean isSemaphore = lock.kind() == LockKind.SEMAPHORE;
      add(
          Kind.LOCK_STUCK,
          isSemaphore && lock.waiterCount() == 0 ? Severity.INFO : Severity.WARNING,
          lock.name(),
          lock.kind().name(),
          subject(isSemaphore ? "semaphore" : "lock", lock.name())
              + " has been held for "
              + MessageText.age(lock.heldFor())
              + "; waiters: "
              + lock.waiterCount());
    }
  }

  void queue(QueueStatus queue) {
    String subject = subject("queue", queue.name());
    String kind = queue.kind().name();
    if (queue.deadLetters() > 0) {
      String text = subject + " has " + plural(queue.deadLetters(), "dead letter");
      add(Kind.DEAD_LETTERS, Severity.WARNING, queue.name(), kind, text);
    }
    if (queue.oldestAge().compareTo(WAIT_MAX) >= 0) {
      String text = subject + " has an item that is " + MessageText.age(queue.oldestAge()) + " old";
      add(Kind.QUEUE_STALLED, Severity.WARNING, queue.name(), kind, text);
    }
  }

  /** Reports a delay before a failure. A failure that a success has followed is information. */
  public void job(JobSummary job, Instant now) {
    job(job, now, any -> true);
  }

  /** The records of a removed or renamed job stay for 30 days, but warn only for the first. */
  void job(JobSummary job, Instant now, Predicate<JobSummary> isScheduled) {
    String subject = subject("job", job.name());
    Instant due = JobDelays.overdueSince(job, now).orElse(null);
    if (due != null) {
      boolean isRemoved = due.isBefore(now.minus(REMOVED_AFTER)) && !isScheduled.test(job);
      String text =
          subject + " is overdue since " + due + (isRemoved ? "; it may have been removed" : "");
      add(Kind.JOB_OVERDUE, isRemoved ? Severity.INFO : Severity.WARNING, job.id(), "", text);
    }
    JobSummary.Run run = JobFailures.toShow(job, now).orElse(null);
    if (run != null) {
      boolean isOver = JobFailures.isRecent(run, now) && JobFailures.toAlert(job, now).isEmpty();
      String text =
          subject + " due at " + run.due() + ": " + run.outcome() + inTotal(job.failures());
      add(Kind.JOB_FAILED, isOver ? Severity.INFO : Severity.WARNING, job.id(), "", text);
    }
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
    return "; " + count + " " + kind + " runs, from " + series.getFirst().first() + " to " + last;
  }

  void group(PartitionGroupStatus group, ProblemCheck.Facts facts) {
    if (group.unowned() > 0) {
      String text =
          subject("group", group.name()) + " has " + plural(group.unowned(), "unowned partition");
      Severity severity = facts.wasUnowned(group, WAIT_MAX) ? Severity.WARNING : Severity.INFO;
      add(Kind.PARTITIONS_UNOWNED, severity, group.name(), "", text);
    }
  }

  void configuration(ConfigStatus status, Optional<Duration> age, ProblemCheck.Facts facts) {
    String name = status.prefix().utf8();
    String subject = subject("configuration", name);
    if (status.rejection().isPresent()) {
      warn(Kind.CONFIG_REJECTED, name, subject + " is rejected by this instance");
    }
    if (!status.unread().isEmpty()) {
      String text =
          subject + " has keys that this instance does not read: " + status.unread().size();
      // A flag is often put shortly before the deployment of the code that reads it.
      Severity severity = facts.wasUnread(status, RECENT_CHANGE) ? Severity.WARNING : Severity.INFO;
      add(Kind.CONFIG_UNREAD, severity, name, "", text);
    }
    if (status.revision().value() > 0
        && age.isPresent()
        && age.get().compareTo(RECENT_CHANGE) < 0) {
      String text = subject + " was changed " + MessageText.age(age.get()) + " ago";
      add(Kind.CONFIG_CHANGED, Severity.INFO, name, "", text);
    }
  }

  /** Reports a list that was not checked to its end, which must not look healthy. */
  public void unchecked(Severity severity, String list, String reason) {
    String text = "the check of " + list + place() + " is incomplete: " + MessageText.line(reason);
    add(Kind.UNCHECKED, severity, list, "", text);
  }

  private void warn(Kind kind, String name, String text) {
    add(kind, Severity.WARNING, name, "", text);
  }

  private void add(Kind kind, Severity severity, String name, String recipeKind, String text) {
    found.accept(new Problem(kind, severity, namespace, name, recipeKind, text));
  }

  private String subject(String recipe, String name) {
    return recipe + " '" + MessageText.line(name) + "'" + place();
  }

  private String place() {
    return namespace.isEmpty() ? "" : " in the namespace '" + MessageText.line(namespace) + "'";
  }

  private static String plural(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
