package io.replistore.api.coordination;

/**
 * This instance's part in a job that runs on a schedule, once in the cluster or once per partition.
 * The store records each run, and the next owner continues the schedule, so a graceful deployment
 * loses no run and repeats none.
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
 * going 10 seconds later is abandoned, and only its guard fences it.
 *
 * <p><b>Failures.</b> A run that throws is logged and recorded, and is repeated only if an operator
 * {@linkplain io.replistore.api.admin.Admin#rerun requests} that. After three failed runs in a row,
 * the store's health shows the cause, and another instance gets the job.
 *
 * <p><b>Lifetime.</b> This instance takes part until the job is closed, its store is closed, or the
 * {@link Session} from which the job was scheduled ends; the default session is replaced.
 *
 * <p><b>Keys.</b> The owner is decided by the election or partition group {@code job:NAME}. The
 * records are under {@code /coordination/job/} and {@code /coordination/job-instance/}.
 *
 * @since 0.6.0
 */
public interface ScheduledJob extends AutoCloseable {
  /**
   * Starts no further run, and hands the job over when the current run has returned. After {@link
   * JobOptions#drainTimeout}, or if the caller is interrupted, the run is interrupted. Call this
   * method before closing the store, or the next owner treats the stop as a crash. A call from the
   * handler does not wait. Closing twice does nothing.
   */
  @Override
  void close();
}
