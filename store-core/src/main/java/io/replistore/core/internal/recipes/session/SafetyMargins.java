package io.replistore.core.internal.recipes.session;

import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MessageText;
import java.time.Duration;

/** The default and the limits of a session's safety margin. */
public final class SafetyMargins {
  private SafetyMargins() {}

  /** Validates a store's option {@code sessionSafetyMargin}. */
  public static void checkDefault(Duration margin, Duration ttl, StoreLimits limits) {
    check("sessionSafetyMargin", margin, SessionRegistry.limited(ttl, limits));
  }

  static void check(SessionOptions options) {
    options.safetyMargin().ifPresent(margin -> check("safetyMargin", margin, options.ttl()));
  }

  /** The store may grant another TTL than the one in {@code options}. */
  static Duration of(SessionOptions options, Duration grantedTtl) {
    return options.safetyMargin().orElse(grantedTtl.dividedBy(5));
  }

  /** With this limit, a margin at most quadruples the rate of renewals. */
  private static void check(String option, Duration margin, Duration ttl) {
    Duration max = ttl.dividedBy(2);
    if (margin.isNegative()) {
      throw InvalidConfigException.ofDuration(
          option, margin, "must not be negative; use zero for no margin");
    }
    if (!margin.isZero() && margin.compareTo(max) > 0) {
      throw InvalidConfigException.ofDuration(
          option,
          margin,
          "must be at most %s, half of the session TTL of %s; raise the TTL or lower the margin"
              .formatted(MessageText.duration(max), MessageText.duration(ttl)));
    }
  }
}
