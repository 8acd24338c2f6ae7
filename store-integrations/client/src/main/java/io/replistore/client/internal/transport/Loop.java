package io.replistore.client.internal.transport;

import io.replistore.core.time.Ticker;
import java.util.concurrent.Executor;

/**
 * The one thread that owns a client's state: it runs both tasks and timers. Nothing on it may block
 * or call application code. After the close, tasks are rejected and timers never fire.
 */
public interface Loop extends Executor, Ticker {
  /** Whether the caller is on this thread. For assertions. */
  boolean isCurrent();
}
