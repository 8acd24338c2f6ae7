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
 *       schedule. A graceful deployment loses no run and repeats none; for crashes, see {@link
 *       #catchUp}.
 *   <li>While the election is undecided, as at startup, a call waits up to 30 s for the outcome.
 *   <li>An instance on which the method's schedule is disabled does not join for that method,
 *       except for the duration of a direct call.
 *   <li>At shutdown no new run starts, and the instance resigns when its web server has drained and
 *       the running calls have returned. A run that outlasts Spring's shutdown timeout is
 *       interrupted.
 *   <li>If the election has scheduled methods and another candidate, the instance resigns while its
 *       liveness state is {@code BROKEN}.
 *   <li>It also resigns when a scheduled method has thrown in three runs in a row, so that another
 *       instance can try. If the method fails on all instances, further trials become rare.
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
 * @since 0.2.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface OnLeader {
  /**
   * The name of the election, which may contain <code>${...}</code> placeholders. Methods with the
   * same name run on the same instance.
   */
  String value() default "default";

  /**
   * How long after its due time a run may still start if a crash or an outage has prevented or
   * interrupted it, such as {@code "6h"} or {@code "PT6H"}. It may contain placeholders. Only the
   * latest such run starts, and at most three times if it keeps ending in a crash. By default none
   * does, and it is logged and counted as missed.
   *
   * <p>An interrupted run may have done some or all of its work, so make that idempotent with
   * {@link ScheduledRun#dueTime}.
   *
   * @since 0.5.0
   */
  String catchUp() default "";

  /**
   * The longest time for one call, such as {@code "30m"}; by default there is no limit. It may
   * contain placeholders. After it the thread is interrupted, and another instance takes over if
   * there is one: when the call has returned, or after 10 s. The run counts as failed, and is not
   * repeated.
   *
   * @since 0.5.0
   */
  String runTimeout() default "";
}
