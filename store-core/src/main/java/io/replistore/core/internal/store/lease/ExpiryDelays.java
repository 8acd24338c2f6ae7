package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.common.util.Nanos;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Holds back deadlines on the replicated clock. A deadline counts from the time in its log entry,
 * but the caller's TTL must not include the wait for the commit, so the leader adds that here.
 *
 * <p>Deadlines that are within about 1 % of their TTL share the longest of their delays, which
 * bounds the memory. Leases expire in order, so a delay also holds back those behind it. Not
 * thread-safe.
 */
final class ExpiryDelays {
  /** A delay above this gets a span of this width, so that it holds back few other deadlines. */
  private static final long NARROW_NANOS = 100_000_000;

  /** With this many spans, about 1 MB, new ones are wide. */
  private static final int NARROW_SPANS_MAX = 10_000;

  /** By a time that is not after their first deadline. */
  private final NavigableMap<Long, Span> spans = new TreeMap<>();

  /** The deadlines from {@code first} to {@code last} expire {@code delay} later. */
  private record Span(long first, long last, long delay) {
    Span union(Span other) {
      return new Span(
          Math.min(first, other.first), Math.max(last, other.last), Math.max(delay, other.delay));
    }
  }

  /** Delays the deadline that lies {@code ttlNanos} after {@code startNanos}. */
  void add(long startNanos, long ttlNanos, long delayNanos) {
    if (delayNanos > 0) {
      long deadline = Nanos.plus(startNanos, ttlNanos);
      long width = Long.highestOneBit(Math.max(1, ttlNanos / 64));
      if (delayNanos > NARROW_NANOS && spans.size() < NARROW_SPANS_MAX) {
        width = Math.min(width, NARROW_NANOS);
      }
      spans.merge(
          deadline - deadline % width, new Span(deadline, deadline, delayNanos), Span::union);
    }
  }

  /** The latest deadline that may expire at {@code nowNanos}. */
  long dueAt(long nowNanos) {
    dropPassed(nowNanos);
    long due = nowNanos;
    for (Span span : spans.headMap(nowNanos, true).values()) {
      due = Math.min(due, Math.max(span.first - 1, nowNanos - span.delay));
    }
    return due;
  }

  /** When {@link #dueAt} reaches {@code deadline}. */
  long releaseOf(long deadline) {
    long release = deadline;
    for (Span span : spans.headMap(deadline, true).values()) {
      if (span.first <= deadline) {
        release = Math.max(release, Nanos.plus(Math.min(deadline, span.last), span.delay));
      }
    }
    return release;
  }

  /** Forgets the delays that have passed at {@code nowNanos}. */
  void dropPassed(long nowNanos) {
    spans.headMap(nowNanos, true).values().removeIf(span -> span.last <= nowNanos - span.delay);
  }
}
