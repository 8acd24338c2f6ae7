package io.replistore.core.internal.frontend;

import io.replistore.api.KeyRange;
import io.replistore.api.internal.CompactionAware;
import io.replistore.api.internal.Log;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Objects;

/**
 * Logs that a compaction has ended the watch of a plain listener. Such a listener usually reads
 * only the events, so the application would not notice. One per store; thread-safe.
 */
final class CompactionWarning {
  private static final Log log = Slf4jLog.of(CompactionWarning.class);

  /** One compaction or repair can end thousands of watches. */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final LogThrottle throttle;

  CompactionWarning(Ticker ticker) {
    throttle = new LogThrottle(ticker::nanos, INTERVAL);
  }

  /** The listener to register for {@code range} in place of {@code listener}. */
  WatchListener around(KeyRange range, WatchListener listener) {
    if (CompactionAware.test(Objects.requireNonNull(listener, "listener"))) {
      return listener;
    }
    return signal -> {
      if (signal instanceof WatchSignal.Compacted compacted) {
        report(range, compacted);
      }
      listener.onSignal(signal);
    };
  }

  private void report(KeyRange range, WatchSignal.Compacted signal) {
    if (throttle.isDue()) {
      log.warn(
          "a watch has ended because its history was compacted: the listener may have missed changes, and receives no further ones; use a LiveView, or a WatchHandler that reads and watches again in onCompacted; for a minute, further such watches are logged at debug range={} requested={} compactRevision={}",
          range,
          signal.requested(),
          signal.compactRevision());
    } else {
      log.debug(
          "another watch has ended because its history was compacted range={} requested={} compactRevision={}",
          range,
          signal.requested(),
          signal.compactRevision());
    }
  }
}
