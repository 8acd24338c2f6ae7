package io.replistore.api.coordination;

import java.time.Duration;
import java.util.Objects;

/**
 * Options for a session.
 *
 * <pre>{@code
 * store.coordination().openSession(o -> o.ttl(Duration.ofSeconds(5)));
 * }</pre>
 *
 * @param ttl the TTL of the session's lease. What a process holds becomes available to other
 *     processes this long after it has died, or has been paused or partitioned. A TTL below {@link
 *     io.replistore.api.StoreLimits#leaseTtlMin()} is raised to that minimum
 */
public record SessionOptions(Duration ttl) {
  /** A TTL of 15 seconds. A store's option {@code sessionTtl} replaces it. */
  public static final SessionOptions DEFAULT = new SessionOptions(Duration.ofSeconds(15));

  /** Checks that {@code ttl} is not null. */
  public SessionOptions {
    Objects.requireNonNull(ttl, "ttl");
  }

  /** Sets the TTL: how long the lease lives without a renewal. */
  public SessionOptions ttl(Duration ttl) {
    return new SessionOptions(ttl);
  }
}
