package io.replistore.spring;

import io.replistore.api.coordination.Leadership;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One call of an {@link OnLeader} method, bound to its thread and to one leadership. */
final class LeaderRun {
  private static final ThreadLocal<@Nullable LeaderRun> INNERMOST = new ThreadLocal<>();

  private final JoinedElection election;
  private final Leadership leadership;
  private final Thread thread = Thread.currentThread();
  private final @Nullable LeaderRun caller = INNERMOST.get();

  // Guarded by this, so that no interrupt reaches the thread after the run has ended.
  private boolean interrupted;
  private boolean ended;

  private LeaderRun(JoinedElection election, Leadership leadership) {
    this.election = election;
    this.leadership = leadership;
  }

  /** Begins a run on this thread, which must {@link #end} it. */
  static LeaderRun begin(JoinedElection election, Leadership leadership) {
    LeaderRun run = new LeaderRun(election, leadership);
    INNERMOST.set(run);
    return run;
  }

  /** The run that this thread is executing for {@code election}. */
  static Optional<LeaderRun> current(JoinedElection election) {
    LeaderRun run = INNERMOST.get();
    while (run != null && run.election != election) {
      run = run.caller;
    }
    return Optional.ofNullable(run);
  }

  Leadership leadership() {
    return leadership;
  }

  /** Interrupts the thread, at most once. Returns whether this call did. */
  synchronized boolean interrupt() {
    if (ended || interrupted) {
      return false;
    }
    interrupted = true;
    thread.interrupt();
    return true;
  }

  /** Clears an interrupt that was meant for this run only: the thread belongs to the caller. */
  void end() {
    if (caller == null) {
      INNERMOST.remove();
    } else {
      INNERMOST.set(caller);
    }
    boolean cleared;
    synchronized (this) {
      ended = true;
      cleared = interrupted && Thread.interrupted();
    }
    for (LeaderRun outer = caller; cleared && outer != null; outer = outer.caller) {
      outer.repeatInterrupt();
    }
  }

  private synchronized void repeatInterrupt() {
    if (interrupted) {
      thread.interrupt();
    }
  }
}
