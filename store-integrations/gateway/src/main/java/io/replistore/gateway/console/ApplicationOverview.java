package io.replistore.gateway.console;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Counts the application's recipes and their problems. It is polled, so it reads one page of each
 * list.
 */
public record ApplicationOverview(
    Tally locks,
    Tally elections,
    Tally jobs,
    Tally partitions,
    Tally queues,
    Tally configurations) {
  private static final int CHECKED_MAX = 250;

  /** Shorter waits are normal during a failover or a deployment. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  /**
   * The recipes on one page of the console.
   *
   * @param count how many were checked
   * @param isPartial whether there are more
   * @param troubled how many of them need attention
   * @param first the first of those
   */
  public record Tally(int count, boolean isPartial, int troubled, Optional<?> first) {}

  public static ApplicationOverview of(Admin admin, Instant now) {
    UnaryOperator<PageOptions> page = o -> o.limit(CHECKED_MAX);
    return new ApplicationOverview(
        tally(
            Stream.of(LockKind.LOCK, LockKind.READ_WRITE_LOCK, LockKind.SEMAPHORE)
                .map(kind -> admin.locks(kind, page))
                .toList(),
            lock -> lock.waiterCount() > 0 && lock.heldFor().compareTo(WAIT_MAX) >= 0),
        tally(List.of(admin.locks(LockKind.ELECTION, page)), election -> false),
        tally(List.of(admin.jobs(page)), job -> JobCondition.of(job, now) != JobCondition.HEALTHY),
        tally(List.of(admin.partitionGroups(page)), group -> group.unowned() > 0),
        tally(
            Stream.of(QueueKind.values()).map(kind -> admin.queues(kind, page)).toList(),
            queue -> queue.deadLetters() > 0 || queue.oldestAge().compareTo(WAIT_MAX) >= 0),
        tally(
            List.of(admin.configurations(page)),
            config -> config.rejection().isPresent() || !config.unread().isEmpty()));
  }

  private static <T> Tally tally(List<Page<T>> pages, Predicate<T> isTroubled) {
    List<T> all = pages.stream().flatMap(page -> page.items().stream()).toList();
    List<T> troubled = all.stream().filter(isTroubled).toList();
    boolean isPartial = pages.stream().anyMatch(page -> page.next().isPresent());
    return new Tally(all.size(), isPartial, troubled.size(), troubled.stream().findFirst());
  }
}
