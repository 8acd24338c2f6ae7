package io.replistore.spring.internal.jobs.ownership;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Whether this instance can run its scheduled jobs. Thread-safe. */
public final class Fitness {
  /** Why it should leave them to another instance. */
  enum Defect {
    BROKEN("the application is BROKEN"),
    HUNG("a run ignores its interrupt, and may block the scheduler"),
    TIMED_OUT("a run has exceeded its runTimeout");

    final String text;

    Defect(String text) {
      this.text = text;
    }
  }

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger hungRuns = new AtomicInteger();

  private volatile boolean isBroken;

  public void setBroken(boolean broken) {
    isBroken = broken;
    listeners.forEach(Runnable::run);
  }

  void addHungRuns(int count) {
    hungRuns.addAndGet(count);
    listeners.forEach(Runnable::run);
  }

  /** What needs an operator, and is not visible in Spring's own health. */
  public Optional<String> problem() {
    return hungRuns.get() > 0 ? Optional.of(Defect.HUNG.text) : Optional.empty();
  }

  @Nullable Defect defect() {

    if (isBroken) {
      return Defect.BROKEN;
    }
    return hungRuns.get() > 0 ? Defect.HUNG : null;
  }

  void onChange(Runnable listener) {
    listeners.add(listener);
  }
}
