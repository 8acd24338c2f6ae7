package io.replistore.core.internal.frontend;

import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.internal.Timeouts;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.recipes.session.SafetyMargins;
import java.time.Duration;
import java.util.Optional;

/**
 * The validated options that members, clients and in-memory stores have in common.
 *
 * @param requestTimeout how long a request without its own timeout may take
 */
public record StoreSettings(
    StoreLimits limits,
    Duration requestTimeout,
    Duration sessionTtl,
    Optional<Duration> sessionSafetyMargin,
    MemoryBudget memory) {
  public StoreSettings {
    checkSessionTtl(sessionTtl, limits);
    sessionSafetyMargin.ifPresent(margin -> SafetyMargins.checkDefault(margin, sessionTtl, limits));
  }

  /** With the default timeout and session. */
  public StoreSettings(StoreLimits limits, MemoryBudget memory) {
    this(limits, Timeouts.REQUEST_DEFAULT, SessionOptions.DEFAULT.ttl(), Optional.empty(), memory);
  }

  /** The options of the default session, and of sessions that set none. */
  public SessionOptions sessions() {
    return new SessionOptions(sessionTtl, sessionSafetyMargin);
  }

  /** The default TTL is never rejected, because sessions adjust it to the limits. */
  private static void checkSessionTtl(Duration ttl, StoreLimits limits) {
    Duration min = limits.leaseTtlMin();
    Duration max = limits.leaseTtlMax();
    boolean fits = ttl.compareTo(min) >= 0 && ttl.compareTo(max) <= 0;
    if (!fits && !ttl.equals(SessionOptions.DEFAULT.ttl())) {
      throw InvalidConfigException.ofDuration(
          "sessionTtl",
          ttl,
          "must be within the store's limits for a lease TTL, from "
              + MessageText.duration(min)
              + " to "
              + MessageText.duration(max));
    }
  }
}
