package io.replistore.api.error;

import io.replistore.api.Revision;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a write is unknown: it may have been applied, may still be applied, or may never
 * be applied. It is never applied more than once. Until the request times out, the store itself
 * tries to determine the outcome, even across a leader failover, by retrying the proposal with
 * deduplication. So this exception is only thrown if
 *
 * <ul>
 *   <li>before the outcome was known, the timeout expired, the calling thread was interrupted, or
 *       the store was closed or stopped itself;
 *   <li>about 65,000 other writes were applied in the meantime, because the store remembers no more
 *       outcomes than that;
 *   <li>the request was applied, but its response was lost: the versions that it contains were
 *       compacted before it could be rebuilt, or many writes with large responses arrived at once;
 *   <li>the request was committed, but the timeout expired before this member had applied it, or,
 *       for a physical compaction, before the old versions were removed.
 * </ul>
 *
 * <p>In the last two cases {@link #appliedAt()} returns the revision. Even then, the conditions of
 * a transaction may not have held.
 *
 * <p>To find out whether the write was applied, read the keys that it would have changed. Or make
 * the write idempotent with a condition ({@link io.replistore.api.kv.Compare}), so that it is safe
 * to retry.
 */
public final class IndeterminateException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Revision appliedAt;

  /** Reports an unknown outcome; {@code reason} is a constant text that explains it. */
  public IndeterminateException(String reason) {
    this(reason, (Throwable) null);
  }

  /**
   * Reports a request that was applied at {@code appliedAt}, but whose response is unknown; {@code
   * reason} is a constant text that explains it.
   */
  public IndeterminateException(String reason, Revision appliedAt) {
    this(reason, appliedAt, null);
  }

  /** Works like {@link #IndeterminateException(String, Revision)}, with a cause. */
  public IndeterminateException(String reason, Revision appliedAt, @Nullable Throwable cause) {
    super(reason + "; revision " + appliedAt, cause);
    this.appliedAt = appliedAt;
  }

  /** Works like {@link #IndeterminateException(String)}, with a cause. */
  public IndeterminateException(String reason, @Nullable Throwable cause) {
    super(reason, cause);
    this.appliedAt = null;
  }

  /**
   * Returns the revision at which the request was applied, if known. It does not indicate whether
   * the conditions of a transaction held, or whether anything changed. In most cases this is empty,
   * which implies nothing about the outcome. Not serialized.
   */
  public Optional<Revision> appliedAt() {
    return Optional.ofNullable(appliedAt);
  }
}
