package io.replistore.api.kv;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for a compaction.
 *
 * <pre>{@code
 * store.kv().compact(revision, o -> o.physically());
 * }</pre>
 *
 * @param physical whether to wait until this member has removed the old versions from its storage
 * @param timeout the request timeout; empty for the store's default
 */
public record CompactOptions(boolean physical, Optional<Duration> timeout) {
  /**
   * Validates the options.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public CompactOptions {
    Timeouts.check(timeout);
  }

  /**
   * With the default options, the call returns as soon as the compacted revisions can no longer be
   * read.
   */
  public static final CompactOptions DEFAULT = new CompactOptions(false, Optional.empty());

  /**
   * Waits until this member has removed the old versions from its storage. If the timeout expires
   * first, the call throws {@link IndeterminateException}, although the revisions can no longer be
   * read; the removal continues.
   */
  public CompactOptions physically() {
    return new CompactOptions(true, timeout);
  }

  /**
   * Sets the timeout of this request.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public CompactOptions timeout(Duration timeout) {
    return new CompactOptions(physical, Optional.of(timeout));
  }
}
