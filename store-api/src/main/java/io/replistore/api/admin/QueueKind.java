package io.replistore.api.admin;

/** The kinds of queues. Queues of different kinds are separate, even if they have the same name. */
public enum QueueKind {
  /** A {@link io.replistore.api.coordination.SharedQueue}. */
  FIFO,
  /** A {@link io.replistore.api.coordination.SharedPriorityQueue}. */
  PRIORITY,
  /** A {@link io.replistore.api.coordination.SharedDelayQueue}. */
  DELAY
}
