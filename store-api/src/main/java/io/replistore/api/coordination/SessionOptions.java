package io.replistore.api.coordination;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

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
 * @param safetyMargin how long before its lease can expire the session gives up; empty for a fifth
 *     of the TTL. See {@link #safetyMargin(Duration)}
 */
public record SessionOptions(Duration ttl, Optional<Duration> safetyMargin) {
  /**
   * A TTL of 15 seconds and the default safety margin. A store's options {@code sessionTtl} and
   * {@code sessionSafetyMargin} replace them.
   */
  public static final SessionOptions DEFAULT =
      new SessionOptions(Duration.ofSeconds(15), Optional.empty());

  /** Checks that no component is null. */
  public SessionOptions {
    Objects.requireNonNull(ttl, "ttl");
    Objects.requireNonNull(safetyMargin, "safetyMargin");
  }

  /** Sets the TTL: how long the lease lives without a renewal. */
  public SessionOptions ttl(Duration ttl) {
    return new SessionOptions(ttl, safetyMargin);
  }

  /**
   * Sets the safety margin, by default a fifth of the TTL. A session that cannot renew its lease is
   * lost this long before the lease can expire, with {@link LossReason#UNCONFIRMED}. Even if the
   * store becomes reachable again, its locks and other keys remain for that long, so work that
   * cannot be fenced has time to stop before a successor starts. There is no such time if the lease
   * is revoked, a key is deleted, or a live session or its store is closed.
   *
   * <p>The margin must be from zero to half of the TTL, also if it is inherited from the store;
   * otherwise opening the session throws {@link io.replistore.api.error.InvalidConfigException}.
   * With up to a fifth, the session survives outages of almost two thirds of the TTL. A larger
   * margin shortens them, so raise the TTL too.
   *
   * <p>Allow for the time to stop, the longest process pause, and clock drift: a clock that is 1 %
   * slower than the leader's uses 1 % of the TTL. Ephemeral keys and registrations have no margin.
   */
  public SessionOptions safetyMargin(Duration margin) {
    return new SessionOptions(ttl, Optional.of(margin));
  }
}
