package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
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
    TIMED_OUT("a run has exceeded its runTimeout"),
    FAILING("a job keeps failing on this instance");

    final String text;

    Defect(String text) {
      this.text = text;
    }
  }

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger hungRuns = new AtomicInteger();

  private final BlockedRecipes.Status status;
  private volatile boolean isBroken;

  Fitness(BlockedRecipes.Status status) {
    this.status = status;
  }

  public void setBroken(boolean broken) {
    isBroken = broken;
    listeners.forEach(Runnable::run);
  }

  void addHungRuns(int count) {
    synchronized (this) {
      hungRuns.addAndGet(count);
      problem().ifPresentOrElse(status::onBlocked, status::onWorking);
    }
    listeners.forEach(Runnable::run);
  }

  /** What needs an operator, and is not visible in the application's own health. */
  public Optional<String> problem() {
    return hungRuns.get() > 0 ? Optional.of(Defect.HUNG.text) : Optional.empty();
  }

  @Nullable Defect defect() {

    if (isBroken) {
      return Defect.BROKEN;
    }
    return hungRuns.get() > 0 ? Defect.HUNG : null;
  }

  Subscription onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  void close() {
    status.close();
  }
}
