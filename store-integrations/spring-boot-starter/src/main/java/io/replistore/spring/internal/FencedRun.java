package io.replistore.spring.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.Fenced;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One call of an annotated method, bound to its thread and to one leadership or partition. */
public final class FencedRun {
  private static final ThreadLocal<@Nullable FencedRun> INNERMOST = new ThreadLocal<>();

  private final Object owner;
  private final Fenced held;
  private final Thread thread = Thread.currentThread();
  private final @Nullable FencedRun caller = INNERMOST.get();

  // Guarded so that no interrupt reaches the thread after the run has ended.
  @GuardedBy("this")
  private boolean interrupted;

  @GuardedBy("this")
  private boolean ended;

  private FencedRun(Object owner, Fenced held) {
    this.owner = owner;
    this.held = held;
  }

  /** Begins a run on this thread, which must {@link #end} it. */
  public static FencedRun begin(Object owner, Fenced held) {
    FencedRun run = new FencedRun(owner, held);
    INNERMOST.set(run);
    return run;
  }

  /** The run that this thread is executing for {@code owner}, an election or a group. */
  public static Optional<FencedRun> current(Object owner) {
    FencedRun run = INNERMOST.get();
    while (run != null && run.owner != owner) {
      run = run.caller;
    }
    return Optional.ofNullable(run);
  }

  public Fenced held() {
    return held;
  }

  /** Interrupts the thread, at most once. Returns whether this call did. */
  public synchronized boolean interrupt() {
    if (ended || interrupted) {
      return false;
    }
    interrupted = true;
    thread.interrupt();
    return true;
  }

  /** Clears an interrupt that was meant for this run only: the thread belongs to the caller. */
  public void end() {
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
