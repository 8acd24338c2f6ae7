package io.replistore.raft.internal.io.transport.tcp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.time.LogThrottle;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Logs why connections were rejected. Each reason is logged at intervals, with the number of
 * occurrences since, and the total number of lines is limited. So a peer that keeps trying to
 * connect can neither fill the disk nor hide other attempts.
 */
final class RejectionLog {
  static final Duration PAUSE = Duration.ofSeconds(30);
  static final int LINES_MAX = 20;
  private static final int REASONS_MAX = 64;

  private final LongSupplier nanos;
  private final Consumer<String> sink;
  private final LogThrottle window;

  @GuardedBy("this")
  private final Map<Object, Reason> reasons =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, Reason> eldest) {
          return size() > REASONS_MAX;
        }
      };

  private int lines;

  private final class Reason {
    final LogThrottle throttle = new LogThrottle(nanos, PAUSE);
    long times;
  }

  /** A log that reads the time from {@code nanos} and passes its lines to {@code sink}. */
  RejectionLog(LongSupplier nanos, Consumer<String> sink) {
    this.nanos = nanos;
    this.sink = sink;
    window = new LogThrottle(nanos, PAUSE);
  }

  /** Records a rejected connection. Reasons of one {@code kind} differ only in their details. */
  synchronized void rejected(String from, Object kind, String reason) {
    Reason known = reasons.computeIfAbsent(kind, key -> new Reason());
    known.times++;
    if (hasLinesLeft() && known.throttle.isDue()) {
      lines++;
      sink.accept(
          "connection rejected from=" + from + " times=" + known.times + " reason=" + reason);
      known.times = 0;
    }
  }

  private boolean hasLinesLeft() {
    if (window.isDue()) {
      lines = 0;
    }
    return lines < LINES_MAX;
  }
}
