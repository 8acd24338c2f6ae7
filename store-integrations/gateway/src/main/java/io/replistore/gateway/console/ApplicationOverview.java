package io.replistore.gateway.console;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.Problem.Kind;
import io.replistore.api.admin.Problem.Severity;
import io.replistore.api.admin.QueueKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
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
    Tally configurations,
    List<Problem> problems) {
  private static final int CHECKED_MAX = 250;

  /**
   * The recipes on one page of the console.
   *
   * @param count how many were checked
   * @param isPartial whether there are more
   * @param troubled how many of them need attention
   * @param first the first of those
   */
  public record Tally(int count, boolean isPartial, int troubled, Optional<?> first) {}

  public static ApplicationOverview of(Admin admin) {
    UnaryOperator<PageOptions> page = o -> o.limit(CHECKED_MAX);
    List<Problem> problems = admin.problems();
    var locks = subjects(problems, Kind.LOCK_STUCK);
    var jobs = subjects(problems, Kind.JOB_OVERDUE, Kind.JOB_FAILED);
    var groups = subjects(problems, Kind.PARTITIONS_UNOWNED);
    var queues = subjects(problems, Kind.DEAD_LETTERS, Kind.QUEUE_STALLED);
    var configs = subjects(problems, Kind.CONFIG_REJECTED, Kind.CONFIG_UNREAD);
    return new ApplicationOverview(
        tally(
            Stream.of(LockKind.LOCK, LockKind.READ_WRITE_LOCK, LockKind.SEMAPHORE)
                .map(kind -> admin.locks(kind, page))
                .toList(),
            lock -> locks.contains(lock.kind() + lock.name())),
        tally(List.of(admin.locks(LockKind.ELECTION, page)), election -> false),
        tally(List.of(admin.jobs(page)), job -> jobs.contains(job.id())),
        tally(List.of(admin.partitionGroups(page)), group -> groups.contains(group.name())),
        tally(
            Stream.of(QueueKind.values()).map(kind -> admin.queues(kind, page)).toList(),
            queue -> queues.contains(queue.kind() + queue.name())),
        tally(
            List.of(admin.configurations(page)),
            config -> configs.contains(config.prefix().utf8())),
        problems);
  }

  /** The kind and name of each recipe outside namespaces that has one of these warnings. */
  private static Set<String> subjects(List<Problem> problems, Kind... kinds) {
    return problems.stream()
        .filter(problem -> problem.severity() == Severity.WARNING && problem.namespace().isEmpty())
        .filter(problem -> List.of(kinds).contains(problem.kind()))
        .map(problem -> problem.recipeKind() + problem.name())
        .collect(Collectors.toSet());
  }

  private static <T> Tally tally(List<Page<T>> pages, Predicate<T> isTroubled) {
    List<T> all = pages.stream().flatMap(page -> page.items().stream()).toList();
    List<T> troubled = all.stream().filter(isTroubled).toList();
    boolean isPartial = pages.stream().anyMatch(page -> page.next().isPresent());
    return new Tally(all.size(), isPartial, troubled.size(), troubled.stream().findFirst());
  }
}
