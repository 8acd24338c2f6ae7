package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Shows and repairs the recipes of a store or namespace, such as locks, jobs, queues and
 * configurations, whichever instance uses them.
 *
 * <p><b>Views</b> read the data of this member, or of a client's endpoint. They work without a
 * quorum, and may be stale. Lists are in key order, and are not read at a single revision. Lists
 * omit what is not {@linkplain AdminOptions#readable readable}; a view of one named recipe throws
 * {@link NotPermittedException} instead.
 *
 * <p><b>Operations</b> are linearizable, and are logged with the {@linkplain AdminOptions#user
 * user}. Each operation names exactly what a view has shown, so it is safe to repeat after an
 * unknown outcome. The exception is {@link #revert(Bytes, Revision)}.
 *
 * <p><b>Ages</b> are lower bounds, usually within 1 s or 3 %. They omit time in which the store was
 * stopped. A client of etcd counts only from its own start.
 *
 * <p>Thread-safe. Calls block, and fail as those of the store do.
 *
 * <pre>{@code
 * Admin admin = store.coordination().admin();
 * LockStatus stuck = admin.lock(LockKind.LOCK, "invoices").orElseThrow();
 * admin.release(LockKind.LOCK, "invoices", stuck.holders().get(0).token());
 * }</pre>
 */
public interface Admin {
  /**
   * Returns the problems that need attention in this store and the namespaces inside it, worst
   * first. They include a missing quorum, unhealthy members and all alarms; see {@link
   * Problem#code}. For those, a member first calls {@link
   * io.replistore.api.cluster.Cluster#health}. A client reports only its own health, and waits up
   * to its request timeout while it is still connecting. It checks only the namespaces in which it
   * has used recipes, and lists the others as {@link Problem.Kind#UNCHECKED}.
   *
   * <p>The cost is bounded: the call checks 1,000 recipes per list and 100 namespaces, and cuts the
   * check short after 3 s. A limit that is reached, or a read that fails, is listed as {@link
   * Problem.Kind#UNCHECKED}.
   */
  List<Problem> problems();

  /**
   * Returns the first 100 locks, semaphores or elections that are held; see {@link #locks(LockKind,
   * UnaryOperator)}.
   */
  default Page<LockStatus> locks(LockKind kind) {
    return locks(kind, o -> o);
  }

  /** Returns a page of the locks, semaphores or elections that are held. */
  Page<LockStatus> locks(LockKind kind, UnaryOperator<PageOptions> options);

  /** Returns the lock, semaphore or election with that name; empty if it is free. */
  Optional<LockStatus> lock(LockKind kind, String name);

  /**
   * Takes a lock, permits or a leadership away from the holder with {@code token}. The holder keeps
   * its session and everything else that it holds. The holder is notified of the loss and its guard
   * fails from then on, but its unguarded work may continue. A former leader joins the election
   * again, as the last candidate.
   *
   * @return false if no holder has that token; nothing has changed
   */
  boolean release(LockKind kind, String name, FencingToken token);

  /** Returns the first 100 partition groups; see {@link #partitionGroups(UnaryOperator)}. */
  default Page<PartitionGroupStatus> partitionGroups() {
    return partitionGroups(o -> o);
  }

  /** Returns a page of the partition groups that have participants. */
  Page<PartitionGroupStatus> partitionGroups(UnaryOperator<PageOptions> options);

  /** Returns the first 100 jobs; see {@link #jobs(UnaryOperator)}. */
  default Page<JobSummary> jobs() {
    return jobs(o -> o);
  }

  /**
   * Returns a page of the jobs, whether they were scheduled in plain Java or by the Spring Boot
   * starter.
   */
  Page<JobSummary> jobs(UnaryOperator<PageOptions> options);

  /**
   * Makes the owner of a job run it for a due time that was missed or has failed.
   *
   * @param job a {@link JobSummary#id}
   * @param due the due time of the job's {@link JobSummary#lastFailure}, or of an earlier failure
   * @return false if the job has no such run, or the run is already being repeated; nothing has
   *     changed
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
   */
  int rerun(String job, Instant first, Instant last);

  /**
   * Accepts that a series of {@linkplain JobSummary#failures failed runs} is never repeated. Views
   * and alerts then omit these runs, and they can no longer be rerun.
   *
   * @param first the first due time
   * @param last the last due time, inclusive
   * @return false if the job has no failed run in that range; nothing has changed
   * @throws InvalidArgumentException if {@code last} is before {@code first}
   */
  boolean dismiss(String job, Instant first, Instant last);

  /**
   * Deletes the records of a job that was removed or renamed, with its failures. Views and alerts
   * then omit the job. If it is scheduled again, it starts as a new job, so do not dismiss one
   * whose instances are merely down.
   *
   * <p>A job is in use, and is not deleted, if this instance schedules it, or if:
   *
   * <ul>
   *   <li>it was created with {@code schedule}, and its election or group has a candidate or a
   *       member;
   *   <li>it is a Spring job, its election or group has one, and the job is either not overdue or
   *       has been adopted by a current owner;
   *   <li>it is a Spring job that a running instance has recorded as disabled or paused. An
   *       instance that has crashed counts as running for up to 3 days, and one that has never had
   *       an enabled job records nothing.
   * </ul>
   *
   * <p>So an overdue Spring job is deleted if only other instances have it, and none owns it.
   *
   * @param job a {@link JobSummary#id}
   * @return false if there is no such job, or it is in use; nothing has changed
   */
  boolean dismissJob(String job);

  /** Returns the first 100 queues; see {@link #queues(QueueKind, UnaryOperator)}. */
  default Page<QueueStatus> queues(QueueKind kind) {
    return queues(kind, o -> o);
  }

  /** Returns a page of the queues that have items, dead letters or waiting consumers. */
  Page<QueueStatus> queues(QueueKind kind, UnaryOperator<PageOptions> options);

  /**
   * Returns the first 100 claimed items of a queue; see {@link #claims(QueueKind, String,
   * UnaryOperator)}.
   */
  default Page<ClaimedItem> claims(QueueKind kind, String queue) {
    return claims(kind, queue, o -> o);
  }

  /** Returns a page of the items of a queue that consumers are working on. */
  Page<ClaimedItem> claims(QueueKind kind, String queue, UnaryOperator<PageOptions> options);

  /**
   * Returns the first 100 dead letters of a queue; see {@link #deadLetters(QueueKind, String,
   * UnaryOperator)}.
   */
  default Page<DeadItem> deadLetters(QueueKind kind, String queue) {
    return deadLetters(kind, queue, o -> o);
  }

  /** Returns a page of the dead letters of a queue. */
  Page<DeadItem> deadLetters(QueueKind kind, String queue, UnaryOperator<PageOptions> options);

  /**
   * Moves dead letters back to their queue as new items, each atomically. This also works in a full
   * store, and can exceed the {@code sizeMax} of the queue's producers.
   *
   * @param ids {@link DeadItem#id}s, at most {@link PageOptions#LIMIT_MAX}
   * @return how many dead letters were moved; the others are gone, or claimed by a consumer of the
   *     dead letters
   */
  int redrive(QueueKind kind, String queue, Collection<String> ids);

  /**
   * Deletes dead letters permanently, and returns how many were deleted. The parameters are those
   * of {@link #redrive}.
   */
  int discard(QueueKind kind, String queue, Collection<String> ids);

  /** Returns the first 100 configurations; see {@link #configurations(UnaryOperator)}. */
  default Page<ConfigStatus> configurations() {
    return configurations(o -> o);
  }

  /** Returns a page of the configurations that have a history, or an open view on this instance. */
  Page<ConfigStatus> configurations(UnaryOperator<PageOptions> options);

  /**
   * Returns the last versions of a configuration, newest first. A compaction does not remove these
   * versions. For this method and {@link #revert}, a client's role needs the configuration's
   * directory under {@code /coordination-history/}.
   */
  List<ConfigChange> history(Bytes prefix);

  /** Works like {@link #history(Bytes)}, for the UTF-8 encoding of {@code prefix}. */
  default List<ConfigChange> history(String prefix) {
    return history(Bytes.utf8(prefix));
  }

  /**
   * Returns the stored values of a configuration, valid or not. Pass their revision to {@link
   * #change}.
   */
  ConfigVersion<ConfigValues> values(Bytes prefix);

  /** Works like {@link #values(Bytes)}, for the UTF-8 encoding of {@code prefix}. */
  default ConfigVersion<ConfigValues> values(String prefix) {
    return values(Bytes.utf8(prefix));
  }

  /**
   * Returns the values that a {@link #revert} to the version at {@code revision} would leave.
   *
   * @throws InvalidArgumentException if the history has no such version
   */
  ConfigValues values(Bytes prefix, Revision revision);

  /** Works like {@link #values(Bytes, Revision)}, for the UTF-8 encoding of {@code prefix}. */
  default ConfigValues values(String prefix, Revision revision) {
    return values(Bytes.utf8(prefix), revision);
  }

  /**
   * Returns each name of a configuration that is stored, or that a view on this instance reads,
   * with its type, its default and the value in effect. The list is ordered by name, and is empty
   * without an open view. If views differ, the entry is that of one that lacks the stored value.
   *
   * <p>Call this after a {@link #change} to learn whether that has an effect: it waits about a
   * second for the views to apply the stored values.
   */
  List<ConfigSetting> settings(Bytes prefix);

  /** Works like {@link #settings(Bytes)}, for the UTF-8 encoding of {@code prefix}. */
  default List<ConfigSetting> settings(String prefix) {
    return settings(Bytes.utf8(prefix));
  }

  /**
   * Changes values of a configuration atomically, unless any of its values has changed after {@code
   * seen}. The views of that configuration on this instance validate the result, and the history
   * names the {@linkplain AdminOptions#user user}. With the default limits, a change can have 4,000
   * values. On a member, this call also works in a full store.
   *
   * <p>If the store already has the resulting values, the call writes nothing and succeeds. A name
   * that nothing reads is stored too; {@link #settings(Bytes)} reports it.
   *
   * @param seen the revision of the {@link #values(Bytes) values} that the operator saw
   * @param edit records the edits; it is called again if a concurrent write interferes
   * @return a revision at which the store had the resulting values
   * @throws GuardFailedException if the configuration has changed after {@code seen}, or a
   *     condition of the edit does not hold; nothing has changed
   * @throws ConfigRejectedException if a view rejects the result; nothing has changed
   * @throws InvalidArgumentException if this instance has no open view to validate the result
   */
  Revision change(Bytes prefix, Revision seen, Consumer<ConfigEdit> edit);

  /**
   * Works like {@link #change(Bytes, Revision, Consumer)}, for the UTF-8 encoding of {@code
   * prefix}.
   */
  default Revision change(String prefix, Revision seen, Consumer<ConfigEdit> edit) {
    return change(Bytes.utf8(prefix), seen, edit);
  }

  /**
   * Restores all values of a version in the {@link #history}, atomically and as a new change. The
   * views of that configuration on this instance validate the values first. A value that had a TTL
   * or a lease is not brought back, because it would never expire.
   *
   * <p>This call also undoes changes that the operator has not seen, so it is not safe to repeat.
   * Prefer {@link #revert(Bytes, Revision, Revision)}.
   *
   * @return the revision from which the store has these values
   * @throws ConfigRejectedException if a view rejects the values; nothing has changed
   * @throws InvalidArgumentException if the history has no such version, or this instance has no
   *     open view to validate it
   */
  Revision revert(Bytes prefix, Revision revision);

  /** Works like {@link #revert(Bytes, Revision)}, for the UTF-8 encoding of {@code prefix}. */
  default Revision revert(String prefix, Revision revision) {
    return revert(Bytes.utf8(prefix), revision);
  }

  /**
   * Works like {@link #revert(Bytes, Revision)}, under the condition of a {@link #change}.
   *
   * @param seen the revision of the {@link #values(Bytes) values} that the operator saw
   * @throws GuardFailedException if the configuration has changed after {@code seen}; nothing has
   *     changed
   */
  Revision revert(Bytes prefix, Revision revision, Revision seen);

  /**
   * Works like {@link #revert(Bytes, Revision, Revision)}, for the UTF-8 encoding of {@code
   * prefix}.
   */
  default Revision revert(String prefix, Revision revision, Revision seen) {
    return revert(Bytes.utf8(prefix), revision, seen);
  }

  /**
   * Permanently erases the old versions of a configuration, for example after a secret was rotated.
   * If a view rejects the stored values, the version that it uses instead stays until they are
   * corrected. The store's own revisions have the old values until the next compaction.
   *
   * @param seen the revision of the {@link #values(Bytes) values} that the operator saw
   * @throws GuardFailedException if the configuration has changed after {@code seen}; nothing was
   *     erased
   * @throws InvalidArgumentException if the prefix has neither a history nor an open view
   */
  void eraseHistory(Bytes prefix, Revision seen);

  /**
   * Works like {@link #eraseHistory(Bytes, Revision)}, for the UTF-8 encoding of {@code prefix}.
   */
  default void eraseHistory(String prefix, Revision seen) {
    eraseHistory(Bytes.utf8(prefix), seen);
  }

  /**
   * Returns how much of the quota the keys that begin with {@code prefix} use. The cost of the call
   * is bounded, however many keys there are.
   *
   * @param prefix the prefix of the keys to measure; empty for all keys
   */
  Usage usage(Bytes prefix);

  /** Works like {@link #usage(Bytes)}, for the UTF-8 encoding of {@code prefix}. */
  default Usage usage(String prefix) {
    return usage(Bytes.utf8(prefix));
  }
}
