package io.replistore.core.internal.common.duty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One kind of background work, which is overdue once it has been due for longer than its limit.
 *
 * <p>The component that does the work reports at each of its checks. The delay is the monotonic
 * time between those reports, summed over restarts, so downtime and the wall clock have no effect.
 * Work that is no longer reported, such as that of an abandoned topic, raises no alarm.
 *
 * <p>Any thread may report, and no method blocks on the disk.
 */
public final class Duty {
  private static final Duration FAILURE_LOG_INTERVAL = Duration.ofMinutes(10);
  private static final Duration OVERDUE_LOG_INTERVAL = Duration.ofHours(1);
  private static final Duration UNSAVED_MIN = Duration.ofSeconds(1);
  private static final int REASON_CHARS_MAX = 300;
  private static final long NEVER = -1;

  /** One gap between two reports never reaches the limit: the process may have been suspended. */
  private static final int GAPS_MIN = 3;

  private final DutyKind kind;
  private final String owner;
  private final Ticker ticker;
  private final Log log;
  private final Runnable save;
  private final long startNanos;
  private final LogThrottle failures;
  private final LogThrottle reminders;

  private volatile long limitNanos;

  @GuardedBy("this")
  private boolean isDue;

  /** Whether this process has reported. Its options may have turned the work off. */
  @GuardedBy("this")
  private boolean isReported;

  @GuardedBy("this")
  private long reportedNanos;

  @GuardedBy("this")
  private long delayNanos;

  @GuardedBy("this")
  private long savedDelayNanos;

  /** Wall clock time, which is only displayed. */
  @GuardedBy("this")
  private long succeededMillis = NEVER;

  /** The hash code of the subject that failed last. */
  @GuardedBy("this")
  private int failedSubject;

  @GuardedBy("this")
  private String reason = "";

  Duty(DutyKind kind, String owner, Ticker ticker, Log log, Runnable save) {
    this.kind = kind;
    this.owner = owner;
    this.ticker = ticker;
    this.log = log;
    this.save = save;
    startNanos = ticker.nanos();
    reportedNanos = startNanos;
    limitNanos = kind.limit().toNanos();
    failures = new LogThrottle(ticker::nanos, FAILURE_LOG_INTERVAL);
    reminders = new LogThrottle(ticker::nanos, OVERDUE_LOG_INTERVAL);
  }

  /** Work that runs once per {@code interval} may be due for two intervals. */
  public void setInterval(Duration interval) {
    long nanos = Nanos.of(interval);
    limitNanos = Math.max(kind.limit().toNanos(), Nanos.plus(nanos, nanos));
  }

  /** There is work to do. Also to be called while an attempt runs, which may never end. */
  public void onDue() {
    saveIf(count());
  }

  /** The work cannot be done here now, as without a leader. The delay neither grows nor ends. */
  public synchronized void onPaused() {
    isReported = true;
    reportedNanos = ticker.nanos();
  }

  /** There is nothing to do, so the delay ends. */
  public void onIdle() {
    saveIf(reset());
  }

  public void onSuccess() {
    onSuccess("");
  }

  /** The work for {@code subject}, such as a topic, is done. Another subject may remain due. */
  public void onSuccess(String subject) {
    saveIf(succeed(subject));
  }

  /** An attempt has failed, so the work remains due. */
  public void onFailure(Throwable failure) {
    onFailure("", failure);
  }

  /** An attempt for {@code subject} has failed, so the work remains due. */
  public void onFailure(String subject, Throwable failure) {
    Throwable cause = Futures.cause(failure);
    if (cause instanceof StoreClosedException) {
      return;
    }
    String text = (subject.isEmpty() ? "" : subject + ": ") + StoreException.describe(cause);
    boolean isFirst;
    synchronized (this) {
      failedSubject = subject.hashCode();
      // The next process must know of the failure, even if this one makes no second attempt.
      isFirst = savedDelayNanos == 0;
      delayNanos = Math.max(delayNanos, 1);
      setReason(text);
      if (failures.isDue()) {
        log.warn(
            "a duty failed; will retry duty={} member={} reason={}", kind, owner, reason, cause);
      }
    }
    saveIf(count() || isFirst);
  }

  /** Records why the work is not done, for causes that are normal unless they last. */
  public synchronized void setReason(String text) {
    reason = MessageText.line(text, REASON_CHARS_MAX);
  }

  public synchronized boolean isOverdue() {
    return delayNanos >= limitNanos && isReported && ticker.nanos() - reportedNanos <= limitNanos;
  }

  /** The text for health, while the work is overdue. */
  synchronized Optional<String> warning() {
    return isOverdue() ? Optional.of(describe()) : Optional.empty();
  }

  @GuardedBy("this")
  private String describe() {
    return kind.problem()
        + " (due for "
        + Duration.ofNanos(delayNanos).toMinutes()
        + " min, last success "
        + (succeededMillis == NEVER ? "unknown" : Instant.ofEpochMilli(succeededMillis))
        + ", "
        + (reason.isEmpty() ? "no attempt has finished" : reason)
        + ")";
  }

  private void saveIf(boolean isNeeded) {
    if (isNeeded) {
      save.run();
    }
  }

  /** Adds the time since the last report, and returns whether to save. */
  private synchronized boolean count() {
    long now = ticker.nanos();
    if (isDue) {
      delayNanos += Math.min(now - reportedNanos, limitNanos / GAPS_MIN);
    }
    isDue = true;
    isReported = true;
    reportedNanos = now;
    if (isOverdue() && reminders.isDue()) {
      log.warn("{}; the duty is overdue duty={} member={}", describe(), kind, owner);
    }
    // A crash loses at most half of a process's life, and an old process saves no normal delay.
    long unsavedMax = Math.max(UNSAVED_MIN.toNanos(), (now - startNanos) / 2);
    boolean needsSave =
        delayNanos - savedDelayNanos >= unsavedMax || (isOverdue() && savedDelayNanos < limitNanos);
    if (needsSave) {
      savedDelayNanos = delayNanos;
    }
    return needsSave;
  }

  private synchronized boolean succeed(String subject) {
    if (isDue && failedSubject != subject.hashCode()) {
      return false;
    }
    succeededMillis = ticker.epochMillis();
    return reset();
  }

  /** Ends the delay, and returns whether to save. */
  private synchronized boolean reset() {
    if (isOverdue()) {
      log.info("a duty is no longer overdue duty={} member={}", kind, owner);
    }
    boolean needsSave = savedDelayNanos > 0;
    isDue = false;
    delayNanos = 0;
    savedDelayNanos = 0;
    failedSubject = 0;
    reason = "";
    return needsSave;
  }

  /** The line that is about to be saved. */
  synchronized String export() {
    savedDelayNanos = delayNanos;
    return kind + " " + delayNanos + " " + succeededMillis + " " + failedSubject + "\n";
  }

  /** Continues from this duty's line in {@code saved}, if there is one. */
  synchronized void restore(String saved) {
    Matcher line =
        Pattern.compile("(?m)^" + kind + " (\\d{1,18}) (-?\\d{1,18}) (-?\\d{1,10})$")
            .matcher(saved);
    if (line.find()) {
      delayNanos = Long.parseLong(line.group(1));
      savedDelayNanos = delayNanos;
      isDue = delayNanos > 0;
      succeededMillis = Long.parseLong(line.group(2));
      failedSubject = (int) Long.parseLong(line.group(3));
    }
  }
}
