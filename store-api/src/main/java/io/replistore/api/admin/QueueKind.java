package io.replistore.api.admin;

/**
 * The kinds of queues. The same name means a different queue for each.
 *
 * @since 0.5.0
 */
public enum QueueKind {
  /** A {@link io.replistore.api.coordination.SharedQueue}. */
  FIFO,
  /** A {@link io.replistore.api.coordination.SharedPriorityQueue}. */
  PRIORITY,
  /** A {@link io.replistore.api.coordination.SharedDelayQueue}. */
  DELAY
}
