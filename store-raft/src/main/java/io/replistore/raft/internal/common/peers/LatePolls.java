package io.replistore.raft.internal.common.peers;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The recent polls of a member that took much longer than its round trip. TCP hides lost packets,
 * but each costs a retransmission timeout of at least 200 ms.
 *
 * @param roundTrips the durations of the last polls, newest first
 * @param times when the late responses arrived, oldest first
 * @param slowSentNanos when the last poll was sent that took much longer than the round trip; empty
 *     once all of {@code roundTrips} are alike again
 */
record LatePolls(List<Long> roundTrips, List<Long> times, OptionalLong slowSentNanos) {
  static final LatePolls NONE = new LatePolls(List.of(), List.of(), OptionalLong.empty());

  private static final long LATE_NANOS = Duration.ofMillis(150).toNanos();
  private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

  /** Late polls within this time count once, so that a count takes time to build up. */
  private static final long SPACING_NANOS = Duration.ofSeconds(3).toNanos();

  /** A longer route makes at most this many polls late, which must be too few for the alarm. */
  private static final int ROUND_TRIPS = 4;

  /**
   * Records a response.
   *
   * @param followsFailure an outage counts once, when it ends: a member that is down loses no
   *     packets
   */
  LatePolls with(long tookNanos, boolean followsFailure, long now) {
    boolean isSlow = roundTrips.stream().anyMatch(earlier -> tookNanos - earlier >= LATE_NANOS);
    boolean isLate = isSlow || followsFailure;
    boolean isNew = times.isEmpty() || now - times.getLast() >= SPACING_NANOS;
    List<Long> last =
        Stream.concat(Stream.of(tookNanos), roundTrips.stream()).limit(ROUND_TRIPS).toList();
    boolean isSteady = Collections.max(last) - Collections.min(last) < LATE_NANOS;
    return new LatePolls(
        last,
        isLate && isNew ? Stream.concat(recent(now), Stream.of(now)).toList() : times,
        isSlow
            ? OptionalLong.of(now - tookNanos)
            : isSteady ? OptionalLong.empty() : slowSentNanos);
  }

  Stream<Long> recent(long now) {
    return times.stream().filter(time -> now - time < WINDOW_NANOS);
  }
}
