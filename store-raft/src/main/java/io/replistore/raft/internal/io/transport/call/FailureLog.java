package io.replistore.raft.internal.io.transport.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.time.Ticker;
import java.time.Duration;

/**
 * Logs requests that have caused an exception. Limits the number of lines, because another member
 * may send any number of such requests.
 */
final class FailureLog {
  private static final Log log = Slf4jLog.of(FailureLog.class);

  private final LogThrottle throttle;

  /** The failures since the last line. */
  @GuardedBy("this")
  private long times;

  FailureLog(Ticker ticker) {
    throttle = new LogThrottle(ticker::nanos, Duration.ofSeconds(30));
  }

  synchronized void failed(int type, Throwable cause) {
    times++;
    if (throttle.isDue()) {
      log.error("a request of another member failed type={} times={}", type, times, cause);
      times = 0;
    }
  }
}
