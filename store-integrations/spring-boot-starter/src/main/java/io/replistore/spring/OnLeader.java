package io.replistore.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method only on the instance that leads an election; on all others a call does nothing.
 * Each instance joins the election at startup. The method must return {@code void}, and must not be
 * private, static or final. A call from within the same object is not intercepted. An init or
 * destroy method, such as one with {@code @PostConstruct}, cannot be intercepted either: it fails
 * the start if the cluster has more than one member.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 10_000)
 * @OnLeader("billing")
 * void bill() {
 *   store.txn().when(elections.guard("billing")).then(Op.put("/billed", today)).commit();
 * }
 * }</pre>
 *
 * <ul>
 *   <li>The store records the runs of a {@code @Scheduled} method, and a new leader continues that
 *       schedule. A graceful deployment skips no tick and repeats none; for crashes, and for runs
 *       that the shutdown interrupts, see {@link #catchUp}.
 *   <li>While the election is undecided, as at startup, a call waits up to 30 s for the outcome, or
 *       twice {@code replistore.session-ttl} if that is longer. After that, calls are skipped with
 *       a warning until a leader is elected. A call during startup can delay the start by that
 *       time.
 *   <li>An instance on which the method's schedule is disabled does not join for that method,
 *       except for the duration of a direct call. If the instance joins the same election for
 *       another method or for {@code replistore.elections}, it logs a warning: while it leads, the
 *       disabled method runs nowhere.
 *   <li>At shutdown no new run starts, and the instance resigns when its web server has drained and
 *       the running calls have returned. A run that outlasts Spring's shutdown timeout is
 *       interrupted.
 *   <li>If the election has scheduled methods and another candidate, the instance resigns while its
 *       liveness state is {@code BROKEN}. Running calls are interrupted if that state lasts for 30
 *       s. The instance joins again with {@code CORRECT}, or when no other candidate is left.
 *   <li>The instance also resigns when a scheduled method has thrown in three runs in a row, so
 *       that another instance can try. If the method fails on all instances, further trials become
 *       rare: between once in 15 minutes and once a day. The whole leadership moves, so give an
 *       election that serves requests no scheduled methods.
 *   <li>If the leadership is lost, the thread is interrupted, and {@link LeaderElections#isLeader}
 *       returns false for the rest of the run.
 * </ul>
 *
 * <p>A paused instance may briefly continue after another one has been elected. Fence writes that
 * must not happen twice with {@link LeaderElections#guard} in a transaction, or pass {@link
 * io.replistore.api.coordination.Leadership#token} to the external system.
 *
 * <p>With {@code replistore.enabled=false} there is no leader, so the method never runs. For tests
 * and development set {@code replistore.mode=memory}, and it runs.
 *
 * <p><b>Events.</b> {@link LeadershipGranted}, {@link LeadershipRevoked} and {@link
 * ElectionJoinRejected} report changes. At shutdown, the instance stays the leader until the
 * listeners of {@code LeadershipRevoked} have returned, or the store closes.
 *
 * <p><b>Schedules.</b> The rules of {@link io.replistore.api.coordination.Schedule} and {@link
 * io.replistore.api.coordination.ScheduledJob} apply, with these additions:
 *
 * <ul>
 *   <li>Renaming the class, the method or the election creates a new job. A second schedule or bean
 *       with the same name gets the suffix {@code #2}. Direct calls are not recorded.
 *   <li>A new leader keeps its {@code initialDelay}, until the run is late by twice that delay.
 *       After a restart of all instances, a job with an interval runs after its {@code
 *       initialDelay}.
 *   <li>Runs use the application's scheduler. They overlap only where Spring lets them: with
 *       {@code @Async}, and with virtual threads unless the job has a {@code fixedDelay}. Spring's
 *       timer, span and {@code scheduledtasks} entry show a run only on the instance that made it.
 *   <li>If the scheduler's error handler throws, the job ends, as any scheduled task does. The
 *       instance reports {@code DEGRADED} and stays the leader, so the job runs nowhere until that
 *       instance restarts.
 *   <li>While a call ignores its interrupt, the instance hands over all its scheduled jobs, because
 *       the call may block the scheduler.
 * </ul>
 *
 * <p><b>Disabling.</b> Deploy the job with {@code cron = "-"}. When it is enabled again, it starts
 * with the next tick, even with {@link #catchUp}. On a client, also set {@code replistore.member},
 * because the store remembers a disabled job under the instance's name.
 *
 * <p><b>Startup and shutdown.</b> Instead of an init or destroy method, annotate a listener of
 * {@code ApplicationReadyEvent} or {@code ContextClosedEvent}.
 *
 * <p><b>Pausing.</b> To pause a job, cancel its {@code ScheduledTask} on every instance. To resume
 * the job, pass the bean to Spring's processor of {@code @Scheduled} again. As with {@code cron =
 * "-"}, the ticks in between are neither missed nor made up. An interval still counts from the last
 * run. The time for which the bean is removed counts as downtime instead.
 *
 * <p>If the context of the only instance is paused for up to 5 minutes, a job with fixed times then
 * runs its latest tick, and the earlier ones are missed. With {@link #catchUp}, it runs every tick.
 *
 * <p><b>Early beans.</b> The annotation works in a bean cycle, and in a bean that a {@code
 * BeanPostProcessor} needs. Where Spring would bypass the proxy or ignore {@code @Scheduled}, the
 * start fails with the remedy. A single instance logs a warning instead.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface OnLeader {
  /**
   * The name of the election, which may contain <code>${...}</code> placeholders. Methods with the
   * same name run on the same instance, even if they belong to different applications that share
   * the store. Without a name, the start fails.
   */
  String value() default "";

  /**
   * How long after its due time a run may still start if it was interrupted or {@linkplain
   * io.replistore.api.coordination.Schedule missed}, such as {@code "6h"} or {@code "PT6H"}. The
   * value may contain placeholders. Only the latest such run starts, and at most three times if it
   * keeps ending in a crash. By default the run is logged and counted as missed instead. This
   * attribute needs {@code @Scheduled}.
   *
   * <p>An interrupted run may have done some or all of its work, so make that idempotent with
   * {@link ScheduledRun#dueTime}.
   */
  String catchUp() default "";

  /**
   * The longest time for one call, such as {@code "30m"}; by default there is no limit. The value
   * may contain placeholders. After that time the thread is interrupted, and another instance takes
   * over if there is one: when the call has returned, or after 10 s. The run counts as failed, and
   * is not repeated.
   */
  String runTimeout() default "";
}
