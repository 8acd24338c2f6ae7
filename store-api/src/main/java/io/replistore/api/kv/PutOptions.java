package io.replistore.api.kv;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Options for a put.
 *
 * <pre>{@code
 * store.kv().put("/live/a", "up", o -> o.lease(lease.id()).withPrevious());
 * }</pre>
 *
 * @param leaseMode whether the key is attached to a lease afterwards
 * @param lease the lease to attach to; {@link LeaseId#NONE} unless the mode is {@link
 *     LeaseMode#ATTACH}
 * @param previous whether to return the previous entry
 * @param timeout the request timeout; empty for the store's default
 * @param ttl the TTL of the key; empty unless the mode is {@link LeaseMode#TTL}
 */
public record PutOptions(
    LeaseMode leaseMode,
    LeaseId lease,
    boolean previous,
    Optional<Duration> timeout,
    Optional<Duration> ttl) {

  /** What a put does with the lease of its key. */
  public enum LeaseMode {
    /** The key is not attached to a lease afterwards. */
    DETACH,
    /** The key is attached to the given lease afterwards, and to no other. */
    ATTACH,
    /** The key stays attached to its current lease, if it has one; the key must exist. */
    KEEP,
    /** The key is attached to a new lease of its own; see {@link PutOptions#ttl(Duration)}. */
    TTL,
    /**
     * The default of a {@linkplain KeyValueStore#touch(String, java.util.function.UnaryOperator)
     * touch}: {@link #TTL} with the key's own TTL if it has one, and otherwise {@link #KEEP}.
     */
    RENEW
  }

  /** By default, a put detaches the key from any lease, and does not return the previous entry. */
  public static final PutOptions DEFAULT =
      new PutOptions(LeaseMode.DETACH, LeaseId.NONE, false, Optional.empty(), Optional.empty());

  static final PutOptions TOUCH =
      new PutOptions(LeaseMode.RENEW, LeaseId.NONE, false, Optional.empty(), Optional.empty());

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if the mode is {@link LeaseMode#ATTACH} and no lease is given,
   *     or if a lease is given with any other mode; likewise for {@link LeaseMode#TTL} and the TTL
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public PutOptions {
    Objects.requireNonNull(leaseMode, "leaseMode");
    Objects.requireNonNull(timeout, "timeout");
    if (lease.isNone() == (leaseMode == LeaseMode.ATTACH)) {
      throw new InvalidArgumentException(
          "lease", lease.toString(), "must be given if the mode is to attach, and only then");
    }
    if (ttl.isPresent() != (leaseMode == LeaseMode.TTL)) {
      throw new InvalidArgumentException(
          "ttl",
          ttl.map(Duration::toString).orElse("none"),
          "must be given if the mode is TTL, and only then");
    }
    Timeouts.check(timeout);
  }

  /**
   * Deletes the key once {@code ttl} has elapsed. The put grants a lease for this key alone, in the
   * same write. That lease ends when the key is deleted or overwritten, unless the later put uses
   * {@link #keepLease}. The put checks the TTL against the limits for leases. Replaces {@link
   * #lease(LeaseId)} and {@link #keepLease}.
   *
   * <p>To read the remaining time, pass the lease of the key's entry to {@link
   * io.replistore.api.lease.Leases#timeToLive}. Each put with this option, and each touch that
   * renews the TTL, gives the key a new lease, so do not keep that ID. A touch rejects the key once
   * it is about 0.5 s overdue.
   *
   * <p>The lease becomes an ordinary lease, which can outlive the key, if you attach another key to
   * it. It can also outlive the key after you restore or recover the cluster.
   */
  public PutOptions ttl(Duration ttl) {
    return new PutOptions(LeaseMode.TTL, LeaseId.NONE, previous, timeout, Optional.of(ttl));
  }

  /** Attaches the key to {@code lease}; {@link LeaseId#NONE} detaches it. */
  public PutOptions lease(LeaseId lease) {
    LeaseMode mode = lease.isNone() ? LeaseMode.DETACH : LeaseMode.ATTACH;
    return new PutOptions(mode, lease, previous, timeout, Optional.empty());
  }

  /** Keeps the key attached to its current lease, if it has one. The key must exist. */
  public PutOptions keepLease() {
    return new PutOptions(LeaseMode.KEEP, LeaseId.NONE, previous, timeout, Optional.empty());
  }

  /** Makes the put return the entry as it was before the put. */
  public PutOptions withPrevious() {
    return new PutOptions(leaseMode, lease, true, timeout, ttl);
  }

  /**
   * Sets the timeout of this request.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public PutOptions timeout(Duration timeout) {
    return new PutOptions(leaseMode, lease, previous, Optional.of(timeout), ttl);
  }
}
