package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The state of all recipes in a store or namespace, whichever instance uses them, and the
 * operations that repair them.
 *
 * <p><b>Views</b> read the data of this member, or of a client's endpoint. They work without a
 * quorum, and may be stale. Lists are in key order, and are no snapshot. They omit what is not
 * {@linkplain AdminOptions#readable readable}; a view of one named recipe throws {@link
 * NotPermittedException} instead.
 *
 * <p><b>Operations</b> are linearizable, and are logged with the {@linkplain AdminOptions#user
 * user}. Each names exactly what a view has shown, so it is safe to repeat after an unknown
 * outcome.
 *
 * <p><b>Ages</b> are lower bounds, usually within 1 s or 3 %. They omit time in which the store was
 * stopped. A client of etcd, or of a gateway before 0.5.0, counts only from its own start.
 *
 * <p>Thread-safe. Calls block, and fail as those of the store do.
 *
 * <pre>{@code
 * Admin admin = store.coordination().admin();
 * LockStatus stuck = admin.lock(LockKind.LOCK, "invoices").orElseThrow();
 * admin.release(LockKind.LOCK, "invoices", stuck.holders().get(0).token());
 * }</pre>
 *
 * @since 0.5.0
 */
public interface Admin {
  /** The locks, semaphores or elections that are held. */
  Page<LockStatus> locks(LockKind kind, UnaryOperator<PageOptions> options);

  /** The lock, semaphore or election with that name; empty if it is free. */
  Optional<LockStatus> lock(LockKind kind, String name);

  /**
   * Takes a lock, permits or a leadership from the holder with {@code token}, which keeps its
   * session and everything else. Its guard fails from then on and it is notified of the loss, but
   * its unguarded work may continue. A former leader joins the election again, as the last
   * candidate.
   *
   * @return false if no holder has that token; nothing has changed
   */
  boolean release(LockKind kind, String name, FencingToken token);

  /** The partition groups that have participants. */
  Page<PartitionGroupStatus> partitionGroups(UnaryOperator<PageOptions> options);

  /** The scheduled jobs, in plain Java and of the Spring Boot starter. */
  Page<JobSummary> jobs(UnaryOperator<PageOptions> options);

  /**
   * Makes the owner of a job run it for a due time that was missed or has failed.
   *
   * @param job a {@link JobSummary#id}
   * @param due the due time of its {@link JobSummary#lastFailure}, or of an earlier failure
   * @return false if the job has no such run, or it is already being repeated; nothing has changed
   */
  boolean rerun(String job, Instant due);

  /**
   * Makes the owner of a job repeat a series of {@linkplain JobSummary#failures failed runs}, one
   * at a time and oldest first. A call covers the oldest {@link PageOptions#LIMIT_MAX} failed runs
   * in the range. If the call fails, some of the runs may have been requested; repeat the call.
   *
   * @param first the first due time
   * @param last the last due time, inclusive
   * @return how many runs were requested; those that are already being repeated do not count
   * @throws InvalidArgumentException if {@code last} is before {@code first}
   * @since 0.6.0
   */
  default int rerun(String job, Instant first, Instant last) {
    throw new UnsupportedOperationException(getClass().getName() + " cannot rerun a series");
  }

  /**
   * Accepts that a series of {@linkplain JobSummary#failures failed runs} is never repeated. Views
   * and alerts then omit these runs, and they can no longer be rerun.
   *
   * @param first the first due time
   * @param last the last due time, inclusive
   * @return false if the job has no failed run in that range; nothing has changed
   * @throws InvalidArgumentException if {@code last} is before {@code first}
   * @since 0.6.0
   */
  default boolean dismiss(String job, Instant first, Instant last) {
    throw new UnsupportedOperationException(getClass().getName() + " cannot dismiss runs");
  }

  /** The queues that have items, dead letters or waiting consumers. */
  Page<QueueStatus> queues(QueueKind kind, UnaryOperator<PageOptions> options);

  /** The items of a queue that consumers are working on. */
  Page<ClaimedItem> claims(QueueKind kind, String queue, UnaryOperator<PageOptions> options);

  /** The dead letters of a queue. */
  Page<DeadItem> deadLetters(QueueKind kind, String queue, UnaryOperator<PageOptions> options);

  /**
   * Returns dead letters to their queue as new items, each atomically. This also works in a full
   * store, and can exceed the {@code sizeMax} of the queue's producers.
   *
   * @param ids {@link DeadItem#id}s, at most {@link PageOptions#LIMIT_MAX}
   * @return how many were moved; the others are gone, or claimed by a consumer of the dead letters
   */
  int redrive(QueueKind kind, String queue, Collection<String> ids);

  /** Deletes dead letters permanently; otherwise like {@link #redrive}. */
  int discard(QueueKind kind, String queue, Collection<String> ids);

  /** The configurations that have a history, or an open view on this instance. */
  Page<ConfigStatus> configurations(UnaryOperator<PageOptions> options);

  /**
   * The last versions of a configuration, newest first. They outlast compaction. For this and
   * {@link #revert}, a client's role needs the configuration's directory under {@code
   * /coordination-history/}.
   */
  List<ConfigChange> history(Bytes prefix);

  /**
   * Restores all values of a version in the {@link #history}, atomically and as a new change. The
   * views of that configuration on this instance validate them first.
   *
   * @return the revision from which the store has these values
   * @throws ConfigRejectedException if a view rejects them; nothing has changed
   * @throws InvalidArgumentException if the history has no such version, or this instance has no
   *     open view to validate it
   */
  Revision revert(Bytes prefix, Revision revision);

  /**
   * What the keys below {@code prefix} use of the quota. The cost is bounded, whatever their
   * number.
   *
   * @param prefix may be empty, for all keys
   */
  Usage usage(Bytes prefix);
}
