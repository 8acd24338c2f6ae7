package io.replistore.core.time;

import io.replistore.core.Linearizability;
import io.replistore.core.NeedsLincheck;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/** Concurrent advances of the clock add up, and each task runs once when it is due. */
@NeedsLincheck
public class ManualTickerLinearizabilityTest {
  /** No task is due before this time, so an advance never stops partway. */
  private static final long FAR = 1_000;

  private final ManualTicker ticker = new ManualTicker();
  private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();

  private record Task(AtomicInteger runs, boolean cancelled) {}

  @Operation
  public void advance(@Param(gen = IntGen.class, conf = "1:5") int nanos) {
    ticker.advance(Duration.ofNanos(nanos));
  }

  @Operation
  public long nanos() {
    return ticker.nanos();
  }

  /** Schedules a task, and optionally cancels it at once. */
  @Operation
  public void schedule(@Param(gen = IntGen.class, conf = "0:1") int cancel) {
    AtomicInteger runs = new AtomicInteger();
    Ticker.Timer timer = ticker.schedule(Duration.ofNanos(FAR), runs::incrementAndGet);
    if (cancel == 1) {
      timer.cancel();
    }
    tasks.add(new Task(runs, cancel == 1));
  }

  /** No task has run yet. After a large advance, all but the cancelled ones have. */
  @Validate
  public void validate() {
    check(0);
    ticker.advance(Duration.ofNanos(2 * FAR));
    check(1);
  }

  private void check(int expected) {
    for (Task task : tasks) {
      if (task.runs().get() != (task.cancelled() ? 0 : expected)) {
        throw new IllegalStateException(task.runs() + " runs, not " + expected);
      }
    }
  }

  /** The sequential specification. */
  public static final class Sequential {
    private long nanos;

    public void advance(int by) {
      nanos += by;
    }

    public long nanos() {
      return nanos;
    }

    public void schedule(int cancel) {}
  }

  @Test
  void callers_ofManyThreads_areLinearizable() {
    Linearizability.check(ManualTickerLinearizabilityTest.class, Sequential.class);
  }
}
