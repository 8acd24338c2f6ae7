package io.replistore.raft.internal.transport.tcp;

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

  // All guarded by this.
  private final Map<String, Reason> reasons =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Reason> eldest) {
          return size() > REASONS_MAX;
        }
      };
  private long windowStart;
  private int lines;

  private static final class Reason {
    long reportedNanos;
    boolean reported;
    long times;
  }

  /**
   * Creates the log.
   *
   * @param nanos the clock
   * @param sink receives the lines
   */
  RejectionLog(LongSupplier nanos, Consumer<String> sink) {
    this.nanos = nanos;
    this.sink = sink;
    windowStart = nanos.getAsLong();
  }

  /** Records a rejected connection. */
  synchronized void rejected(String from, String reason) {
    long now = nanos.getAsLong();
    Reason known = reasons.computeIfAbsent(kindOf(reason), kind -> new Reason());
    known.times++;
    boolean isChange = !known.reported || now - known.reportedNanos >= PAUSE.toNanos();
    if (!isChange || !takeLine(now)) {
      return;
    }
    sink.accept("connection rejected from=" + from + " times=" + known.times + " reason=" + reason);
    known.reported = true;
    known.reportedNanos = now;
    known.times = 0;
  }

  /**
   * The reason without its details, which follow a colon and may have been chosen by the other
   * side.
   */
  private static String kindOf(String reason) {
    int colon = reason.indexOf(':');
    return colon < 0 ? reason : reason.substring(0, colon);
  }

  private boolean takeLine(long now) {
    if (now - windowStart >= PAUSE.toNanos()) {
      windowStart = now;
      lines = 0;
    }
    return lines++ < LINES_MAX;
  }
}
