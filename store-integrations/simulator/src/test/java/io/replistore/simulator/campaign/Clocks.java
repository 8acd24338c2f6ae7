package io.replistore.simulator.campaign;

import io.replistore.simulator.device.ClockDrift;
import java.time.Duration;

/** Whether the monotonic clocks of one seed drift, and whether its sessions allow for that. */
public enum Clocks {
  EXACT,
  DRIFTING,
  DRIFTING_WITH_MARGIN;

  static Clocks draw(Dice dice) {
    if (!dice.oneIn(3)) {
      return EXACT;
    }
    return dice.oneIn(3) ? DRIFTING : DRIFTING_WITH_MARGIN;
  }

  /** Whether a holder with a slow clock may consider its session alive after it has expired. */
  public boolean allowOverlap() {
    return this == DRIFTING;
  }

  /** The smallest margin that suffices: what the slowest clock loses in one TTL. */
  public Duration safetyMargin(Duration ttl) {
    return this == DRIFTING_WITH_MARGIN
        ? ttl.minusMillis((long) (ttl.toMillis() * ClockDrift.SLOWEST))
        : Duration.ZERO;
  }
}
