package io.replistore.core.internal.common.time;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delays steps that a caller waits for. The clock of a store drops its tasks when the store closes,
 * whereas closing this runs them early. The JDK's shared timer is no alternative: its thread never
 * ends, and retains the class loader of the application that started it.
 */
public final class Pauses implements AutoCloseable {
  private final Ticker ticker;
  private final Map<Long, Runnable> pending = new ConcurrentSkipListMap<>();
  private final AtomicLong ids = new AtomicLong();
  private volatile boolean closed;

  public Pauses(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Runs {@code step}, which must not block, once {@code pause} is over or this is closed. */
  public void after(Duration pause, Runnable step) {
    long id = ids.incrementAndGet();
    pending.put(id, step);
    if (closed) {
      end(id);
    } else {
      ticker.schedule(pause, () -> end(id));
    }
  }

  private void end(long id) {
    Runnable step = pending.remove(id);
    if (step != null) {
      step.run();
    }
  }

  @Override
  public void close() {
    closed = true;
    pending.keySet().forEach(this::end);
  }
}
