package io.replistore.api.internal;

import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.Problem.Severity;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code Admin.problems}: reads the lists within limits. Not thread-safe.
 *
 * <p>This class and {@link ProblemRules} are in {@code store-api} because the gateway and the
 * meters need them without {@code store-core}. They see only the values that the lists return. A
 * rule that needs the store, such as that for the quota, belongs in {@code store-core}.
 */
public final class ProblemCheck {
  /** A client needs several requests per recipe. After this time, each list gets only one step. */
  private static final Duration TIME_MAX = Duration.ofSeconds(3);

  private static final int STEP = 20;

  private final long deadlineNanos = System.nanoTime() + TIME_MAX.toNanos();
  private final Set<Problem> found = new LinkedHashSet<>();
  private final ProblemRules own = new ProblemRules("", found::add);
  private final Function<Revision, Optional<Duration>> ages;
  private final Instant now;

  /** Once set, nothing more is read, as each request of a client would wait for its timeout. */
  private @Nullable String outage;

  /** The lists of one namespace. */
  public record Lists(
      Function<UnaryOperator<PageOptions>, Page<JobSummary>> jobs,
      Function<UnaryOperator<PageOptions>, Page<PartitionGroupStatus>> groups,
      Function<UnaryOperator<PageOptions>, Page<ConfigStatus>> configurations,
      BiFunction<QueueKind, UnaryOperator<PageOptions>, Page<QueueStatus>> queues,
      BiFunction<LockKind, UnaryOperator<PageOptions>, Page<LockStatus>> locks) {}

  /** What the lists do not show. An {@code Admin} that knows it implements this interface. */
  public interface Facts {
    /** Whether an instance may still run {@code job}. */
    default boolean isScheduled(JobSummary job) {
      return true;
    }

    /** Whether the holder of {@code lock} uses it as a leadership. */
    default boolean isLeadership(LockStatus lock) {
      return false;
    }

    /** Whether one of the unread keys was already stored {@code age} ago; true if unknown. */
    default boolean wasUnread(ConfigStatus configuration, Duration age) {
      return true;
    }

    /** Whether {@code group} also had unowned partitions {@code age} ago; true if unknown. */
    default boolean wasUnowned(PartitionGroupStatus group, Duration age) {
      return true;
    }
  }

  /** Whether {@code problem} is about the quorum, a member or an alarm. */
  public static boolean isHealth(Problem problem) {
    return !problem.code().equals(problem.kind().name());
  }

  /** Starts the time limit. {@code ages} returns the age of a revision, if that is known. */
  public ProblemCheck(Instant now, Function<Revision, Optional<Duration>> ages) {
    this.now = now;
    this.ages = ages;
  }

  /** The problems so far: warnings first, and among those of one severity, health first. */
  public List<Problem> problems() {
    return found.stream()
        .sorted(
            Comparator.comparing(Problem::severity)
                .thenComparing(problem -> !isHealth(problem))
                .thenComparing(Problem::kind))
        .toList();
  }

  /** Adds problems that the caller has found. Health problems keep their order. */
  public void add(List<Problem> problems) {
    found.addAll(problems);
  }

  /** Whether the time limit allows further reads. */
  public boolean hasTime() {
    return System.nanoTime() - deadlineNanos < 0;
  }

  /** Checks the recipes of one namespace. */
  public void recipes(Lists lists, Facts facts, String namespace) {
    ProblemRules rules = new ProblemRules(namespace, found::add);
    each(rules, "jobs", lists.jobs(), job -> rules.job(job, now, facts::isScheduled));
    each(rules, "partitions", lists.groups(), group -> rules.group(group, facts));
    each(
        rules,
        "configurations",
        lists.configurations(),
        status -> rules.configuration(status, ages.apply(status.revision()), facts));
    for (QueueKind kind : QueueKind.values()) {
      each(rules, "queues", page -> lists.queues().apply(kind, page), rules::queue);
    }
    for (LockKind kind : EnumSet.complementOf(EnumSet.of(LockKind.ELECTION))) {
      each(
          rules, "locks", page -> lists.locks().apply(kind, page), lock -> rules.lock(lock, facts));
    }
  }

  /** Reports that the check of {@code list} has reached a limit. */
  public void truncated(String list, String reason) {
    own.unchecked(Severity.INFO, list, reason);
  }

  /** Lists a failure of {@code check}. A client may lack access to recipes that it does not use. */
  public void attempt(String list, Runnable check) {
    if (outage != null) {
      own.unchecked(Severity.WARNING, list, outage);
      return;
    }
    try {
      check.run();
    } catch (StoreException e) {
      String reason = StoreException.describe(e);
      own.unchecked(
          e instanceof NotPermittedException ? Severity.INFO : Severity.WARNING, list, reason);
      if (!(e instanceof RequestException)) {
        outage = reason;
      }
    }
  }

  private <T> void each(
      ProblemRules rules,
      String name,
      Function<UnaryOperator<PageOptions>, Page<T>> list,
      Consumer<T> rule) {
    attempt(
        name,
        () -> {
          Page<T> page = first(PageOptions.LIMIT_MAX, deadlineNanos, list);
          page.items().forEach(rule);
          if (page.next().isPresent()) {
            rules.unchecked(Severity.INFO, name, "there are more than " + page.items().size());
          }
        });
  }

  /** About {@code count} items of a list, or fewer once the deadline has passed. */
  public static <T> Page<T> first(
      int count, long deadlineNanos, Function<UnaryOperator<PageOptions>, Page<T>> list) {
    List<T> items = new ArrayList<>();
    Optional<String> next = Optional.empty();
    do {
      String after = next.orElse("");
      Page<T> page = list.apply(o -> o.after(after).limit(STEP));
      items.addAll(page.items());
      next = page.next();
    } while (next.isPresent() && items.size() < count && System.nanoTime() - deadlineNanos < 0);
    return new Page<>(items, next);
  }
}
