package io.replistore.simulator.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Failures that were caught or stored, and that have not reached the test. Each may still be
 * rethrown or read, so it fails the run only if it is left at the end.
 */
public final class LostFailures {
  /** Only the first one is reported, so the timelines of later ones are not worth their cost. */
  private static final int TIMELINES_MAX = 8;

  /** A failure, with the simulated time and the timeline at which it happened. */
  public static final class Lost {
    private final Object key;
    public final AssertionError report;
    public final long nanos;
    public final List<String> timeline;

    private Lost(Object key, AssertionError report, long nanos, List<String> timeline) {
      this.key = key;
      this.report = report;
      this.nanos = nanos;
      this.timeline = timeline;
    }
  }

  private final List<Lost> pending = new ArrayList<>();
  private Supplier<List<String>> timeline = List::of;

  /** The class path entry of the test class. */
  String testLocation = "unknown";

  LostFailures() {}

  public void setTimeline(Supplier<List<String>> timeline) {
    this.timeline = timeline;
  }

  public void setTestClass(Class<?> type) {
    testLocation = FailureHooks.locationOf(type);
  }

  /** The earliest one, other than {@code reported} and its causes. */
  public @Nullable Lost first(@Nullable Throwable reported) {
    remove(FailureHooks.assertionIn(reported));
    return pending.isEmpty() ? null : pending.getFirst();
  }

  /** Replaces an earlier entry for {@code key}, which is compared by identity. */
  void add(Task me, Object key, String problem, Throwable cause) {
    remove(key);
    List<String> lines = pending.size() < TIMELINES_MAX ? timeline.get() : List.of();
    pending.add(new Lost(key, new AssertionError(problem, cause), me.scheduler.now(), lines));
  }

  @SuppressWarnings("ReferenceEquality")
  void remove(@Nullable Object key) {
    for (int i = pending.size() - 1; i >= 0; i--) {
      if (pending.get(i).key == key) {
        pending.remove(i);
        return;
      }
    }
  }
}
