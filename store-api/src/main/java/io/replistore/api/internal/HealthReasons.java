package io.replistore.api.internal;

import java.time.Duration;

/**
 * The phrases in a member's health on which the list of problems and {@code ctl} depend. The public
 * records and the probes have no field for these facts.
 */
public final class HealthReasons {
  /** The reasons of a bootstrap that waits begin with this too. */
  public static final String NO_OWN_DATA = "this member has no data";

  public static final String EMPTY_VOTERS = " restarted with empty directories";
  public static final String NO_REPAIR = "A repair needs a healthy majority";

  public static final String REJECTED = "the member and a voter reject each other";
  public static final String DISCONNECTED =
      "there is a leader, but the member has no working connection to it";

  /** A shorter absence is normal during a deployment. The alert for readiness waits as long. */
  public static final Duration RESTART_MAX = Duration.ofMinutes(5);

  /** Ends the error of a member that has returned only briefly for {@link #RESTART_MAX}. */
  public static final String CRASH_LOOP = "; the member keeps failing, as in a crash loop";

  private HealthReasons() {}

  /** Whether an unreachable member has reported {@code error} itself, so that it is running. */
  public static boolean isOwnReport(String error) {
    return error.equals(REJECTED) || error.equals(DISCONNECTED);
  }
}
