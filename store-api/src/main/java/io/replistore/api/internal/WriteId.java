package io.replistore.api.internal;

import java.util.Objects;
import java.util.UUID;

/**
 * Identifies one write over all its attempts, on any member; see {@link MemberExtensions#once}.
 *
 * @param history identifies the log; a cluster that is restored or rebuilt has another one
 * @param afterIndex an index of that log that was committed before the first attempt
 * @param request unique to the write
 */
public record WriteId(long history, long afterIndex, UUID request) {
  /** Rejects a negative index. */
  public WriteId {
    Objects.requireNonNull(request, "request");
    if (afterIndex < 0) {
      throw new IllegalArgumentException("afterIndex must not be negative: " + afterIndex);
    }
  }
}
