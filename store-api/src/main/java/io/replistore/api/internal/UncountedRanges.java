package io.replistore.api.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a gateway read a page of a client's stream, which has no use for the size of the remaining
 * range. Only for Replistore's own modules: it may change in any release.
 */
public interface UncountedRanges {
  /** Returns the extension of {@code kv}. A client or a wrapper counts the whole range. */
  static UncountedRanges of(AsyncKeyValueStore kv) {
    return kv instanceof UncountedRanges own
        ? own
        : (range, options) -> kv.range(range, _ -> options);
  }

  /**
   * Reads like {@link AsyncKeyValueStore#range}, but the count may end with the first entry beyond
   * the limit.
   */
  CompletableFuture<RangeResult> uncountedRange(KeyRange range, RangeOptions options);
}
