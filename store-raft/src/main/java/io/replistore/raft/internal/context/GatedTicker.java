package io.replistore.raft.internal.context;

import io.replistore.core.time.SystemTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;

/**
 * The system clock, with tasks that pass a {@link PauseGate}. Time advances while the gate is shut
 * and due tasks run late, as in a paused process.
 */
public final class GatedTicker implements Ticker, AutoCloseable {
  private final SystemTicker ticker;
  private final PauseGate gate;

  public GatedTicker(String threadName, PauseGate gate) {
    this.ticker = new SystemTicker(threadName);
    this.gate = gate;
  }

  @Override
  public long nanos() {
    return ticker.nanos();
  }

  @Override
  public long epochMillis() {
    return ticker.epochMillis();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    return ticker.schedule(
        delay,
        () -> {
          gate.pass();
          task.run();
        });
  }

  @Override
  public void close() {
    ticker.close();
  }
}
