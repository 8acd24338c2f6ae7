package io.replistore.api.error;

import io.replistore.api.coordination.FencingToken;
import io.replistore.api.internal.MessageText;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lock or semaphore was held by other holders until the timeout expired. The caller holds nothing
 * and has left the wait queue. If it is not known whether it was free, because there is no leader
 * or no response, a different {@link UnavailableException} is thrown.
 */
public final class AcquireTimeoutException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final Duration timeout;
  private final String name;
  private final transient @Nullable LeaseId holder;

  /**
   * Reports an acquisition that did not succeed within {@code timeout}, naming the holder.
   *
   * @param name what was requested, such as {@code lock jobs/nightly}
   * @param holder the lease of a session that held it; empty if it had just become free
   */
  public AcquireTimeoutException(Duration timeout, String name, Optional<LeaseId> holder) {
    this(
        timeout,
        name,
        holder,
        holder.map(lease -> "; it is held with lease " + lease).orElse("")
            + "; retry, or raise the timeout");
  }

  /**
   * Reports an acquisition that did not succeed within {@code timeout}, naming the oldest holder.
   *
   * @param instance the name of the holder's member or client; empty if it is not known
   */
  public AcquireTimeoutException(
      Duration timeout, String name, LeaseId holder, String instance, FencingToken token) {
    this(timeout, name, holder, instance, token, /* isOwnSession= */ false);
  }

  /** Reports a timeout where {@code holder} is the lease of the caller's own session. */
  public static AcquireTimeoutException heldByOwnSession(
      Duration timeout, String name, LeaseId holder, String instance, FencingToken token) {
    return new AcquireTimeoutException(
        timeout, name, holder, instance, token, /* isOwnSession= */ true);
  }

  private AcquireTimeoutException(
      Duration timeout,
      String name,
      LeaseId holder,
      String instance,
      FencingToken token,
      boolean isOwnSession) {
    this(
        timeout,
        name,
        Optional.of(holder),
        "; it is held"
            + (instance.isEmpty() ? "" : " by instance " + MessageText.quoted(instance))
            + " with lease "
            + holder
            + " and token "
            + token
            + (isOwnSession
                ? "; that is the caller's own session, and holds are not reentrant, so check whether the caller waits for itself"
                : "")
            + "; retry, raise the timeout, or free a stuck holder with Admin.release");
  }

  private AcquireTimeoutException(
      Duration timeout, String name, Optional<LeaseId> holder, String details) {
    super(
        MessageText.line(name)
            + " was not acquired within "
            + MessageText.duration(timeout)
            + details);
    this.timeout = timeout;
    this.name = name;
    this.holder = holder.orElse(null);
  }

  /** Returns the timeout of the call. */
  public Duration timeout() {
    return timeout;
  }

  /** Returns what was requested, such as {@code lock jobs/nightly}; never empty. */
  public Optional<String> name() {
    return Optional.of(name);
  }

  /**
   * Returns the lease of the session that held the lock or semaphore when the timeout expired;
   * compare it with {@link io.replistore.api.coordination.Session#lease}. Not serialized.
   */
  public Optional<LeaseId> holder() {
    return Optional.ofNullable(holder);
  }
}
