package io.replistore.raft.internal.common.context;

import io.replistore.core.internal.common.threads.DaemonPool;
import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool.ManagedBlocker;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** {@link Procedures} on one thread, which a test runs up to its next wait. */
public final class FakeProcedures implements AfterEachCallback {
  private static final Duration STEP = Duration.ofMillis(10);

  public final PauseGate gate = new PauseGate();
  private final DaemonPool pool = new DaemonPool("procedure", 1, 100, () -> {});
  private final AtomicInteger unfinished = new AtomicInteger();
  private final ManualTicker ticker;
  private final Procedures procedures;

  public FakeProcedures(ManualTicker ticker) {
    this.ticker = ticker;
    procedures = new Procedures(this::execute, ticker, gate);
  }

  public Procedures get() {
    return procedures;
  }

  private void execute(Runnable task) {
    unfinished.incrementAndGet();
    pool.execute(() -> {
      try {
        task.run();
      } finally {
        unfinished.decrementAndGet();
      }
    });
  }

  /** Returns when all procedures have ended, or the current one waits for an incomplete future. */
  public void run() {
    while (unfinished.get() > 0 && pool.threads().stream().noneMatch(FakeProcedures::isWaiting)) {
      Thread.yield();
    }
  }

  /** The thread's state would not do, because it still is WAITING just after the completion. */
  private static boolean isWaiting(Thread thread) {
    return LockSupport.getBlocker(thread) instanceof ManagedBlocker join
        && join.getClass().getEnclosingClass() == CompletableFuture.class
        && !join.isReleasable();
  }

  /** Advances the clock in small steps, and lets the procedures run after each. */
  public void advance(Duration time) {
    run();
    for (long step = time.dividedBy(STEP); step > 0; step--) {
      ticker.advance(STEP);
      run();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    procedures.close();
    DaemonThreads.close(pool);
  }
}
