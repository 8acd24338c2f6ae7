package io.replistore.raft.internal.transport.call;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs requests that have caused an exception. Limits the number of lines, because another member
 * may send any number of such requests.
 */
final class FailureLog {
  private static final Logger log = LoggerFactory.getLogger(FailureLog.class);
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private final Ticker ticker;

  // All guarded by this.
  private boolean reported;
  private long reportedNanos;
  private long times;

  FailureLog(Ticker ticker) {
    this.ticker = ticker;
  }

  synchronized void failed(int type, Throwable cause) {
    times++;
    if (reported && ticker.nanos() - reportedNanos < PAUSE.toNanos()) {
      return;
    }
    log.error("a request of another member failed type={} times={}", type, times, cause);
    reported = true;
    reportedNanos = ticker.nanos();
    times = 0;
  }
}
