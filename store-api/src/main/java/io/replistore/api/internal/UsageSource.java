package io.replistore.api.internal;

import io.replistore.api.AsyncStore;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.NotPermittedException;

/**
 * An {@link AsyncStore} that measures quota usage. Only for Replistore's own modules: it may change
 * in any release.
 *
 * @since 0.5.0
 */
public interface UsageSource {
  /** Measures {@code keys}, grouped below their first {@code prefixLength} bytes. Blocks. */
  Usage usage(KeyRange keys, int prefixLength);

  /** Returns {@code store} as a source, or throws if it is none. */
  static UsageSource of(AsyncStore store) {
    if (store instanceof UsageSource source) {
      return source;
    }
    throw new NotPermittedException("usage", "custom store wrapper; use the underlying store");
  }
}
