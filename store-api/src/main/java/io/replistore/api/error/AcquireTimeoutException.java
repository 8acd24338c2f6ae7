package io.replistore.api.error;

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
  private final @Nullable String name;
  private final transient @Nullable LeaseId holder;

  /** Reports an acquisition that did not succeed within {@code timeout}. */
  public AcquireTimeoutException(Duration timeout) {
    super("not acquired within " + timeout);
    this.timeout = timeout;
    this.name = null;
    this.holder = null;
  }

  /**
   * Reports an acquisition that did not succeed within {@code timeout}, naming the holder.
   *
   * @param name what was requested, such as {@code lock jobs/nightly}
   * @param holder the lease of a session that held it; empty if it had just become free
   * @since 0.2.0
   */
  public AcquireTimeoutException(Duration timeout, String name, Optional<LeaseId> holder) {
    super(
        name
            + " was not acquired within "
            + timeout
            + holder.map(lease -> "; it is held with lease " + lease).orElse(""));
    this.timeout = timeout;
    this.name = name;
    this.holder = holder.orElse(null);
  }

  /** The timeout of the call. */
  public Duration timeout() {
    return timeout;
  }

  /**
   * What was requested, such as {@code lock jobs/nightly}; empty if it was not specified.
   *
   * @since 0.2.0
   */
  public Optional<String> name() {
    return Optional.ofNullable(name);
  }

  /**
   * The lease of the session that held it when the timeout expired; compare it with {@link
   * io.replistore.api.coordination.Session#lease}. Not serialized.
   *
   * @since 0.2.0
   */
  public Optional<LeaseId> holder() {
    return Optional.ofNullable(holder);
  }
}
