package io.replistore.core.time;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Requests that wait for their answers, each until its deadline. Most are answered long before, so
 * there is one timer, for the first deadline, instead of one for each.
 */
public final class OpenRequests<T extends OpenRequests.Request> {
  /** Those whose deadlines are closer to each other than this may end together with the last. */
  static final Duration PAUSE = Duration.ofMillis(1);

  /**
   * Each look scans all requests, so the pause grows with their number. Otherwise thousands that
   * time out one after the other would keep the ticker's thread busy just when it is needed.
   */
  static final long PAUSE_NANOS_PER_REQUEST = 5_000;

  private static final long NEVER = Long.MAX_VALUE;

  /** Something that waits. */
  public interface Request {
    /** When nobody waits for it any more, by the ticker; always the same. */
    long deadlineNanos();

    /**
     * Is called when the deadline has passed, on the ticker's thread, perhaps after the request has
     * ended. Must be quick.
     */
    void expire();
  }

  private final Ticker ticker;
  private final long graceNanos;
  private final Set<T> open = ConcurrentHashMap.newKeySet();

  /** When the timer is due that counts; others are left over from requests that came before. */
  private final AtomicLong due = new AtomicLong(NEVER);

  /**
   * Makes it.
   *
   * @param grace how long after its deadline a request ends, so that it still gets an answer that
   *     is given just then
   */
  public OpenRequests(Ticker ticker, Duration grace) {
    this.ticker = ticker;
    this.graceNanos = grace.toNanos();
  }

  public void add(T request) {
    open.add(request);
    lookAt(endOf(request));
  }

  private long endOf(Request request) {
    return Nanos.plus(request.deadlineNanos(), graceNanos);
  }

  public void remove(T request) {
    open.remove(request);
  }

  /** Calls {@code action} for each that waits. It may remove them. */
  public void forEach(Consumer<? super T> action) {
    open.forEach(action);
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  private void lookAt(long nanos) {
    if (nanos < due.get() && due.getAndAccumulate(nanos, Math::min) > nanos) {
      try {
        Duration left = Duration.ofNanos(Math.max(0, nanos - ticker.nanos()));
        ticker.schedule(left, () -> look(nanos));
      } catch (RuntimeException | Error e) {
        // No memory, or a full stack. Later requests must not rely on this timer.
        due.compareAndSet(nanos, NEVER);
        throw e;
      }
    }
  }

  private void look(long planned) {
    // Reset before looking, so that whatever is added after that sets a timer itself. One that is
    // left over looks as well if no other could be set.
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
          .ifPresent(first -> lookAt(Math.max(first, now + pauseNanos)));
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
