package io.replistore.simulator;

/** The kinds of faults that {@link SimulatedCluster#injectFaults} chooses from. */
public enum Fault {
  /** One process crashes. */
  KILL,

  /** All processes crash at once. */
  KILL_ALL,

  /** One process closes its store while the application still runs, and exits. */
  STOP,

  /** One process is paused, as by a long garbage collection. */
  PAUSE,

  /** Single threads of one process stall for up to 5 s. */
  STALL,

  /** The wall clock of one process is off by up to a day. */
  CLOCK_SKEW,

  /** A minority is partitioned from the rest. */
  PARTITION,

  /** Links to or from one process are cut in one direction. */
  ONE_WAY,

  /** The links of one process are slow. */
  DELAY,

  /** The links of one process lose packets. */
  LOSS,

  /** Syncs take up to 3 s on one disk. */
  SLOW_DISK,

  /** One disk is full. */
  FULL_DISK,

  /** Writes to one disk fail with an I/O error. */
  FAILING_DISK,

  /** One process restarts with an empty disk. Only in a healthy cluster of three voters or more. */
  LOST_DISK,

  /** One process restarts from an old volume snapshot. Under the same condition. */
  ROLLED_BACK_DISK
}
