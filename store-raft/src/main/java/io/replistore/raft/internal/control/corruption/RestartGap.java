package io.replistore.raft.internal.control.corruption;

import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Limits the checks that the restarts of one member cause. The check after a restart begins a gap,
 * and a later process waits for the end of that gap before it asks for its own check.
 *
 * <p>The gap is saved with its wall clock time. A wrong clock can only shorten it, or repeat it for
 * at most one interval per process; {@link CorruptionCheck} ignores it once the duty is overdue.
 * Any thread; only the constructor blocks.
 */
final class RestartGap {
  private static final Log log = Slf4jLog.of(RestartGap.class);
  private static final Pattern TEXT = Pattern.compile("(\\d{1,18}) (\\d{1,18})\n");

  private final Notes notes;
  private final Ticker ticker;
  private final Duration interval;
  private final CoalescingTask saving;
  private final Duration leftAtStart;

  private volatile String text;
  private volatile boolean isUnwritable;

  /** {@code executor} may block on the disk. */
  RestartGap(Notes notes, Ticker ticker, Duration interval, Executor executor) {
    this.notes = notes;
    this.ticker = ticker;
    this.interval = interval;
    this.saving = new CoalescingTask(executor, this::save);
    this.text = notes.read(Note.CHECK).orElse("");
    this.leftAtStart = left(text, ticker.epochMillis(), interval);
  }

  private static Duration left(String saved, long nowMillis, Duration interval) {
    Matcher gap = TEXT.matcher(saved);
    if (!gap.matches()) {
      return Duration.ZERO;
    }
    long elapsed = nowMillis - Long.parseLong(gap.group(1));
    long length = Math.min(Long.parseLong(gap.group(2)), interval.toMillis());
    return elapsed < 0 ? Duration.ZERO : Duration.ofMillis(Math.max(0, length - elapsed));
  }

  /** What was left of the gap when this process started. */
  Duration leftAtStart() {
    return leftAtStart;
  }

  /** Whether a save has failed. A gap that could not be cleared must not delay a check. */
  boolean isUnwritable() {
    return isUnwritable;
  }

  /** Saves the same gap again, to find out whether it {@link #isUnwritable}. */
  void probe() {
    saving.signal();
  }

  /**
   * A scan has begun right after the start. Without this gap, processes that end before their scans
   * would scan all the time. It is the shorter one, because nothing is verified yet.
   */
  void onScanAfterStart() {
    begin(interval.dividedBy(2));
  }

  /** The data has been verified for the first time since the start. */
  void onVerifiedAfterStart() {
    begin(interval);
  }

  /** The data may be damaged, so the next process must not wait. */
  void clear() {
    set("");
  }

  private void begin(Duration length) {
    set(ticker.epochMillis() + " " + length.toMillis() + "\n");
  }

  private void set(String next) {
    if (!next.equals(text)) {
      text = next;
      saving.signal();
    }
  }

  private void save() {
    try {
      notes.write(Note.CHECK, text);
    } catch (StorageException e) {
      isUnwritable = true;
      log.debug("cannot save the time of the corruption check; each start causes a check", e);
    }
  }
}
