package io.replistore.core.recipes.job.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One call of a job, bound to its thread and to one leadership or partition. */
public final class FencedRun {
  private static final ThreadLocal<@Nullable FencedRun> INNERMOST = new ThreadLocal<>();

  private final Object owner;
  private final Hold hold;
  private final Thread thread = Thread.currentThread();
  private final @Nullable FencedRun caller = INNERMOST.get();

  // Guarded so that no interrupt reaches the thread after the run has ended.
  @GuardedBy("this")
  private boolean interrupted;

  @GuardedBy("this")
  private boolean ended;

  private volatile boolean isTimedOut;
  private volatile Runnable onAbandoned = () -> {};
  private @Nullable Supplier<Instant> due;

  private FencedRun(Object owner, Hold hold) {
    this.owner = owner;
    this.hold = hold;
  }

  /** Begins a run on this thread, which must {@link #end} it. */
  static FencedRun begin(Object owner, Hold hold) {
    FencedRun run = new FencedRun(owner, hold);
    INNERMOST.set(run);
    return run;
  }

  /** The run that this thread is executing for {@code owner}, an election or a group. */
  static Optional<FencedRun> current(Object owner) {
    FencedRun run = INNERMOST.get();
    while (run != null && run.owner != owner) {
      run = run.caller;
    }
    return Optional.ofNullable(run);
  }

  /** The due time of the innermost scheduled run on this thread. */
  public static Optional<Instant> dueTime() {
    FencedRun run = INNERMOST.get();
    while (run != null && run.due == null) {
      run = run.caller;
    }
    return run == null ? Optional.empty() : Optional.ofNullable(run.due).map(Supplier::get);
  }

  /** Makes it a scheduled run. {@code abandoned} is called if its hold stops waiting for it. */
  public void bind(Supplier<Instant> dueTime, Runnable abandoned) {
    due = dueTime;
    onAbandoned = abandoned;
  }

  /** The due time of a scheduled run. */
  public Instant due() {
    return Objects.requireNonNull(due, "not a scheduled run").get();
  }

  public Hold hold() {
    return hold;
  }

  public boolean isTimedOut() {
    return isTimedOut;
  }

  void markTimedOut() {
    isTimedOut = true;
  }

  public synchronized boolean isInterrupted() {
    return interrupted;
  }

  /** Returns false if it has ended by itself. */
  boolean abandon() {
    synchronized (this) {
      if (ended) {
        return false;
      }
    }
    onAbandoned.run();
    return true;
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
    for (FencedRun outer = caller; cleared && outer != null; outer = outer.caller) {
      outer.repeatInterrupt();
    }
  }

  private synchronized void repeatInterrupt() {
    if (interrupted) {
      thread.interrupt();
    }
  }
}
