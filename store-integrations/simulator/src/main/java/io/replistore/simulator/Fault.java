package io.replistore.simulator;

import java.util.EnumSet;
import java.util.Set;

/** The kinds of faults that {@link SimulatedCluster#injectFaults} chooses from. */
public enum Fault {
  /**
   * One process crashes or loses power. Until a change is durable, a power failure can undo it:
   *
   * <ul>
   *   <li>A write or truncation is durable after {@code FileChannel.force} or {@code
   *       FileDescriptor.sync} on the file. Until then it is kept, lost or torn.
   *   <li>A creation, link or deletion is durable after {@code FileChannel.force} on the directory.
   *       Until then it is kept or undone; a new directory is lost with its content.
   *   <li>A rename is durable after {@code FileChannel.force} on either directory. Until then it is
   *       kept or undone, atomically.
   * </ul>
   *
   * <p>The operating system writes everything back after 30 s. A plain kill can only tear a write
   * to the Raft log that is in progress, but a later power failure can still undo the process's
   * unsynced changes. Changes by the test's own threads are always durable.
   */
  KILL,

  /** All processes crash or lose power at once. */
  KILL_ALL,

  /**
   * One process closes its store while the application still runs, or closes its Spring context,
   * and exits.
   */
  STOP,

  /** One process is paused, as by a long garbage collection. */
  PAUSE,

  /** Single threads of one process stall for up to 5 s, even while they hold locks. */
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

  /** One sync fails, at once or after it has hung for up to 10 s. Not a default. */
  FAILING_SYNC,

  /** Reads take up to 3 s on one disk. Not a default. */
  SLOW_READS,

  /** One process restarts with an empty disk. Only in a healthy cluster of three voters or more. */
  LOST_DISK,

  /** One process restarts from an old volume snapshot. Under the same condition. */
  ROLLED_BACK_DISK,

  /**
   * Calls of the store return to the application late, by up to twice the session TTL, as if their
   * thread had lost the CPU.
   */
  LATE_RETURN,

  /**
   * Writes are applied, but the application gets an {@link
   * io.replistore.api.error.IndeterminateException}.
   */
  UNKNOWN_OUTCOME;

  /** The kinds that are injected unless a test names others. */
  public static Set<Fault> defaults() {
    return EnumSet.complementOf(EnumSet.of(FAILING_SYNC, SLOW_READS));
  }
}
