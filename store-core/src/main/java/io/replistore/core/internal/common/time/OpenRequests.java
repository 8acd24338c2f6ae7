package io.replistore.core.internal.common.time;

import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Tracks the deadlines of pending requests. Most complete long before their deadline, so there is a
 * single timer for the earliest deadline instead of one per request.
 */
public final class OpenRequests<T extends OpenRequests.Request> {
  /** Requests whose deadlines are closer than this may time out together with the last of them. */
  static final Duration PAUSE = Duration.ofMillis(1);

  /**
   * Each check scans all requests, so the pause grows with their number. Otherwise thousands that
   * time out one after the other would keep the ticker's thread busy just when it is needed.
   */
  static final long PAUSE_NANOS_PER_REQUEST = 5_000;

  private static final long NEVER = Long.MAX_VALUE;

  public interface Request {
    /** The deadline in ticker time. Must not change. */
    long deadlineNanos();

    /**
     * Called on the ticker thread after the deadline, possibly after the request has completed.
     * Must return quickly.
     */
    void expire();
  }

  private final Ticker ticker;
  private final long graceNanos;
  private final Set<T> open = ConcurrentHashMap.newKeySet();

  /** When the current timer is due. Other timers are left over from earlier requests. */
  private final AtomicLong due = new AtomicLong(NEVER);

  /**
   * Sets no timer until a request is added.
   *
   * @param grace how long after its deadline a request times out, so that it still gets a response
   *     that arrives at that moment
   */
  public OpenRequests(Ticker ticker, Duration grace) {
    this.ticker = ticker;
    this.graceNanos = grace.toNanos();
  }

  public void add(T request) {
    open.add(request);
    expireIfDue(endOf(request));
  }

  private long endOf(Request request) {
    return Nanos.plus(request.deadlineNanos(), graceNanos);
  }

  public void remove(T request) {
    open.remove(request);
  }

  /** Calls {@code action} for each pending request. The action may remove requests. */
  public void forEach(Consumer<? super T> action) {
    open.forEach(action);
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  private void expireIfDue(long nanos) {
    if (nanos < due.get() && due.getAndAccumulate(nanos, Math::min) > nanos) {
      try {
        Duration left = Duration.ofNanos(Math.max(0, nanos - ticker.nanos()));
        ticker.schedule(left, () -> check(nanos));
      } catch (RuntimeException | Error e) {
        // Out of memory or stack. Later requests must not rely on this timer.
        due.compareAndSet(nanos, NEVER);
        throw e;
      }
    }
  }

  private void check(long planned) {
    // Reset before scanning, so that a request added later sets its own timer. A leftover timer
    // also scans if no other could be set.
    if (!due.compareAndSet(planned, NEVER) && due.get() != NEVER) {
      return;
    }
    long now = ticker.nanos();
    try {
      open.removeIf(one -> isOver(one, now));
    } finally {
      long pauseNanos = Math.max(PAUSE.toNanos(), open.size() * PAUSE_NANOS_PER_REQUEST);
      open.stream()
          .mapToLong(this::endOf)
          .min()
          .ifPresent(first -> expireIfDue(Math.max(first, now + pauseNanos)));
    }
  }

  private boolean isOver(Request one, long now) {
    boolean over = endOf(one) - now <= 0;
    if (over) {
      one.expire();
    }
    return over;
  }
}
