package io.replistore.simulator.campaign.check;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A clock that knows the pending timers of recipes. */
final class RecipeTimers implements Ticker {
  private static final String INTERNAL = "io.replistore.core.internal.";

  private final Ticker clock;
  private final Map<Integer, String> pending = new TreeMap<>();
  private int numbers;

  RecipeTimers(Ticker clock) {
    this.clock = clock;
  }

  /** The class that has set each of them, such as {@code session.SessionLease}. */
  List<String> pending() {
    return new ArrayList<>(pending.values());
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public long epochMillis() {
    return clock.epochMillis();
  }

  @Override
  public Ticker.Timer schedule(Duration delay, Runnable task) {
    String caller = caller();
    if (!caller.startsWith(INTERNAL + "recipes.")) {
      return clock.schedule(delay, task);
    }
    int number = numbers++;
    pending.put(number, caller.replace(INTERNAL + "recipes.", ""));
    Ticker.Timer timer =
        clock.schedule(
            delay,
            () -> {
              // Removed last, so that a periodic timer never seems to have ended.
              try {
                task.run();
              } finally {
                pending.remove(number);
              }
            });
    return () -> {
      pending.remove(number);
      timer.cancel();
    };
  }

  private static String caller() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .skip(2)
                .map(StackWalker.StackFrame::getClassName)
                .filter(name ->
                    !name.startsWith(INTERNAL + "common.time.")
                        && !name.startsWith(INTERNAL + "common.threads."))
                .findFirst()
                .orElse(""));
  }
}
