package io.replistore.spring;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.PartitionGroup;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Spreads a scheduled method over the instances. Each instance joins a {@link PartitionGroup} at
 * startup, and each run calls the method once for every partition that the instance owns, one after
 * the other. The method must return {@code void}, take one {@link HeldPartition}, and must not be
 * private, static or final.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 1_000)
 * @OnPartitions(name = "outbox", count = 64)
 * void drain(HeldPartition partition) {
 *   store.txn().when(partition.guard()).then(Op.put("/sent/" + partition.number(), id)).commit();
 * }
 * }</pre>
 *
 * <ul>
 *   <li>The store records the scheduled runs of each partition, and its next owner continues that
 *       schedule, as with {@link OnLeader}.
 *   <li>If a call throws, the run continues with the next partition, and throws the first exception
 *       at its end, with up to 9 others as suppressed exceptions. Advice, such as a database
 *       transaction, applies to each call.
 *   <li>When a partition moves, and at shutdown, no new call starts for it, and the partition is
 *       handed over when the running calls have returned, or after 24 hours. A call that outlasts
 *       Spring's shutdown timeout is interrupted.
 *   <li>If a partition is lost, its running calls are interrupted. A paused instance may briefly
 *       continue, so fence writes with {@link HeldPartition#guard}.
 *   <li>While the owners are undecided, as at startup, a run waits up to 30 s for them. The first
 *       run also waits for this instance's share, while partitions arrive less than 1 s apart.
 *   <li>An instance on which the method's schedule is disabled does not join for that method.
 *   <li>A direct call with {@code null} is a run for all owned partitions. A call with a partition,
 *       as from another such method, runs only if this instance owns it.
 * </ul>
 *
 * <p>With {@code replistore.enabled=false} the method never runs. The method cannot also have
 * {@link OnLeader}.
 *
 * <p>Spring's error "Only no-arg methods" means that this annotation is missing, or that the
 * application has replaced the processor of {@code @Scheduled}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface OnPartitions {
  /**
   * The name of the group, which may contain <code>${...}</code> placeholders. Methods with the
   * same name share their partitions.
   */
  String name();

  /**
   * The number of partitions, from 1 to {@value PartitionGroup#COUNT_MAX}. The count must be the
   * same for all methods and instances that use the name. An instance whose count differs from that
   * of the running instances gets no partitions, and reports {@code DEGRADED}.
   */
  int count();

  /** As {@link OnLeader#catchUp}, for each partition. */
  String catchUp() default "";

  /** As {@link OnLeader#runTimeout}, for the call of one partition. */
  String runTimeout() default "";
}
