package io.replistore.api.internal;

import io.replistore.api.AsyncStore;
import java.time.Duration;

/**
 * What a gateway needs from a member's {@link AsyncStore} for the recipes of its clients. Only for
 * Replistore's own modules: it may change in any release.
 *
 * @since 0.5.0
 */
public interface RecipeSupport {
  /**
   * A view whose lease grants, and transactions that only maintain a recipe, may exceed the quota.
   */
  AsyncStore withReserve();

  /** The newest revision that is known to be at least {@code age} old; 0 if there is none. */
  long newestOlderThan(Duration age);

  /**
   * The encoded ages of up to {@code limit} sampled revisions above {@code after}, oldest first.
   */
  byte[] ages(long after, int limit);
}
