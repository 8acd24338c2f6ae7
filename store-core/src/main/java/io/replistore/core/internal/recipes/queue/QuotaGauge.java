package io.replistore.core.internal.recipes.queue;

import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.QuotaUse;
import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The quota use of a store, for its producers. A client needs a request for it, so it reuses a
 * reading for a second, or until its own items may have outdated it. Thread-safe.
 */
final class QuotaGauge {
  private static final Duration VALID = Duration.ofSeconds(1);

  private volatile @Nullable Reading last;

  private record Reading(QuotaUse use, Deadline valid, AtomicLong bytesLeft) {}

  /** By how many bytes a figure may be outdated. */
  static long tolerance(QuotaUse use) {
    return use.quotaBytes() / 64;
  }

  /** The quota use before an item of {@code itemBytes} is added to {@code queue}. */
  QuotaUse beforeAdding(QueueStorage queue, long itemBytes) {
    Reading known = last;
    if (known != null && !known.valid().isOver() && known.bytesLeft().addAndGet(-itemBytes) > 0) {
      return known.use();
    }
    QuotaUse use = MemberExtensions.of(queue.store().async()).quotaUse();
    if (queue.sessions().context().async().isRemote()) {
      long bytes = use.quotaBytes() == 0 ? Long.MAX_VALUE : tolerance(use);
      last =
          new Reading(
              use, Deadline.after(VALID, queue.ticker()), new AtomicLong(bytes - itemBytes));
    }
    return use;
  }

  /** Makes the next call read again. */
  void invalidate() {
    last = null;
  }
}
