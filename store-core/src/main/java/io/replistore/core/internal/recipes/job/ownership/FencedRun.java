package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.core.internal.recipes.runtime.InterruptibleCall;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One call of a job, bound to its thread and to one leadership or partition. */
public final class FencedRun {
  private static final ThreadLocal<@Nullable FencedRun> INNERMOST = new ThreadLocal<>();

  private final Object owner;
  private final Hold hold;
  private final InterruptibleCall call;
  private final @Nullable FencedRun caller = INNERMOST.get();

  private volatile boolean isTimedOut;
  private volatile Runnable onAbandoned = () -> {};
  private @Nullable Supplier<Instant> due;

  private FencedRun(Ownership owner, Hold hold, Consumer<FencedRun> abandoned) {
    this.owner = owner;
    this.hold = hold;
    call =
        new InterruptibleCall(
            (delay, task) -> owner.host().after(delay, task)::close,
            JobShutdown.INTERRUPT_TIMEOUT,
            reason -> {
              onAbandoned.run();
              abandoned.accept(this);
            });
  }

  /**
   * Begins a run on this thread, which must {@link #end} it. {@code abandoned} takes a run that
   * ignores its eviction.
   */
  static FencedRun begin(Ownership owner, Hold hold, Consumer<FencedRun> abandoned) {
    FencedRun run = new FencedRun(owner, hold, abandoned);
    run.call.begin();
    INNERMOST.set(run);
    return run;
  }

  /** The run that this thread is executing for {@code owner}, an election or a group. */
  @SuppressWarnings("ReferenceEquality")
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

  public boolean isInterrupted() {
    return call.isInterrupted();
  }

  InterruptibleCall call() {
    return call;
  }

  /** Clears an interrupt that was meant for this run only: the thread belongs to the caller. */
  void end() {
    if (caller == null) {
      INNERMOST.remove();
    } else {
      INNERMOST.set(caller);
    }
    boolean wasInterrupted = call.end().interruption() != null;
    for (FencedRun outer = caller; wasInterrupted && outer != null; outer = outer.caller) {
      outer.call.repeatInterrupt();
    }
  }
}
