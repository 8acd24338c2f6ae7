package io.replistore.api.coordination;

/**
 * A job that runs on a schedule, once in the cluster or once per partition. Every instance
 * schedules the job, and one of them, the owner, runs it. {@link Schedule} describes late and
 * missed runs. The store records each run, and the next owner continues the schedule, so a graceful
 * deployment skips no tick and repeats none. A run that outlasts {@link JobOptions#drainTimeout} is
 * interrupted, and only {@link JobOptions#catchUp} repeats it.
 *
 * <pre>{@code
 * ScheduledJob job = store.coordination().schedule(
 *     "settle", Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC), run -> settle(run.dueTime()));
 * }</pre>
 *
 * <p><b>Threads.</b> The job has a daemon thread of its own, and its runs never overlap on one
 * instance. In an in-memory store with a manual clock, the runs are made inside the call that
 * advances the clock, which also throws a handler's {@link AssertionError}.
 *
 * <p><b>Interrupts.</b> A run is interrupted at its {@linkplain JobOptions#runTimeout timeout},
 * when this instance loses the job, and when {@link #close} stops waiting. A run that is still
 * going 10 seconds later is abandoned, and only its guard fences it. Until that run returns, the
 * store's health shows it, and this instance leaves the job to the others.
 *
 * <p><b>Failures.</b> A run that throws is logged and recorded, and is repeated only if an operator
 * {@linkplain io.replistore.api.admin.Admin#rerun requests} that. After three failed runs in a row,
 * the store's health shows the cause, and another instance gets the job. With {@link
 * JobOptions#catchUp}, a run that failed because the store was unreachable counts as interrupted,
 * and is retried after 5 seconds.
 *
 * <p><b>Returning after failures.</b> An instance that has handed a failing job over joins again
 * within a minute. Its alarm ends then, or when a run succeeds there. If the job fails everywhere,
 * each instance hands it over less and less often, down to once in 15 minutes. After a timeout, the
 * instance joins again after a minute, or as soon as no other instance is left.
 *
 * <p><b>Partitions.</b> A run calls the handler for the owned partitions in ascending order. A
 * failing instance gives up its partitions only if all its calls throw while those of another
 * instance succeed. The instance then stays away for 4 to 8 periods, and twice as long each further
 * time. If a deployment changes the partitions, the new instances wait until the old ones have
 * stopped, and continue their schedule.
 *
 * <p><b>Reruns.</b> A rerun is one attempt for each partition that failed, with the original due
 * time, under the guard and the timeout. The rerun waits until no run is in progress. Runs that
 * fall due meanwhile start late, or are missed after 5 minutes. A full store rejects requests for
 * reruns, but keeps recording failures.
 *
 * <p><b>Lifetime.</b> This instance takes part until the job is closed, its store is closed, or the
 * {@link Session} from which the job was scheduled ends. The loss of the default session is not
 * final, because the store opens a new one.
 *
 * <p><b>Keys.</b> The owner is decided by the election or partition group {@code job:NAME}. The
 * records are under {@code /coordination/job/} and {@code /coordination/job-instance/}.
 *
 * <p><b>Records.</b> The owner writes a record before and after each call, and twice per hand-over.
 * A frequent job writes only every 10 seconds, or every 250 ms times the partition count if that is
 * longer. If a crash interrupts such a job, the next run replaces the interrupted one. A job with
 * fixed due times and a catch-up window records every run. The records of a removed job are deleted
 * 30 days after its next run would have been due, or by {@link
 * io.replistore.api.admin.Admin#dismissJob}.
 *
 * <p><b>Rejected records.</b> Records may exceed the quota, unless the {@code Coordination} is
 * decorated. If the store rejects a record, the job runs anyway. What follows depends on the stored
 * record:
 *
 * <ul>
 *   <li>If it lists no open failures, or the previous owner wrote it at a hand-over, the owner
 *       deletes it before its next run, with any failures. The next owner starts as with a new job,
 *       so it may miss a tick, or cut an interval short.
 *   <li>If it otherwise lists open failures, the owner keeps it. The next owner may list ticks as
 *       missed that have run, and repeats the latest with {@code catchUp}.
 *   <li>If it cannot be deleted, the next owner may also repeat all ticks since a recorded
 *       hand-over of the last 5 minutes.
 * </ul>
 */
public interface ScheduledJob extends AutoCloseable {
  /**
   * Starts no further run, and hands the job over when the current run has returned. After {@link
   * JobOptions#drainTimeout}, or if the caller is interrupted, the run is interrupted. A call from
   * the handler does not wait. Closing twice does nothing. The time during which the job is closed
   * on all instances counts as downtime.
   */
  @Override
  void close();
}
