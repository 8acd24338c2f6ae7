package io.replistore.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Has a method run only on the instance that leads an election; on all others a call does nothing.
 * All instances take part in it as soon as the bean exists. The method must return {@code void},
 * and must not be private, static or final. Only calls by others are held back, and not those that
 * the object makes itself.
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
 *   <li>While the election is undecided, as at startup, a call waits up to 30 s for the outcome.
 *   <li>At shutdown no new run starts, and the instance resigns when the running ones have
 *       returned. A run that outlasts Spring's shutdown timeout is interrupted.
 *   <li>If the leadership is lost, the thread is interrupted, and {@link LeaderElections#isLeader}
 *       returns false for the rest of the run.
 * </ul>
 *
 * <p>An instance that was paused may go on for a moment although another one leads already. So make
 * what must not happen twice in a transaction with {@link LeaderElections#guard}, or send {@link
 * io.replistore.api.coordination.Leadership#token} along.
 *
 * <p>Without a store nobody leads: with {@code replistore.enabled=false} the method runs nowhere.
 * For tests and development set {@code replistore.mode=memory}, and it runs.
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
}
