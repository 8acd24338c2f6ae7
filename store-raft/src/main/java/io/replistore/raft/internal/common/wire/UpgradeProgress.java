package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How far the rollback window has advanced.
 *
 * @param elapsed how long all members have run this release
 * @param length the length of the window
 * @param awaited the members that are not known to run this release now
 */
public record UpgradeProgress(Duration elapsed, Duration length, List<MemberId> awaited) {
  private static final int FORMAT = 1;
  private static final Duration ENDLESS = Duration.ofDays(36_500);

  public UpgradeProgress {
    length = length.compareTo(ENDLESS) < 0 ? length : ENDLESS;
    awaited = List.copyOf(awaited);
  }

  public boolean isComplete() {
    return awaited.isEmpty() && elapsed.compareTo(length) >= 0;
  }

  /** Empty if the window does not end by itself. */
  public Optional<Duration> remaining() {
    Duration left = length.minus(elapsed);
    return length.equals(ENDLESS)
        ? Optional.empty()
        : Optional.of(left.isNegative() ? Duration.ZERO : left);
  }

  byte[] encode() {
    HessianWriter out = new HessianWriter(64).putInt(FORMAT);
    out.putDuration(elapsed).putDuration(length).putAll(awaited, out::putId);
    return out.toByteArray();
  }

  static UpgradeProgress decode(byte[] bytes) {
    return HessianReader.decode(
        bytes,
        "upgrade progress",
        FORMAT,
        in ->
            new UpgradeProgress(
                in.takeDuration(), in.takeDuration(), in.takeList("members", in::takeId)));
  }
}
