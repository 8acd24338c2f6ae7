package io.replistore.core.internal.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.QuotaUse;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The quota use of a store, for its producers. A client needs a request for it, so it reuses a
 * reading for a second, or until its own items may have outdated it. While that request fails or is
 * slow, the latest reading applies. Thread-safe.
 */
final class QuotaGauge {
  private static final Duration VALID = Duration.ofSeconds(1);
  private static final Duration WAIT_MAX = Duration.ofMillis(100);

  private volatile QuotaUse latest = QuotaUse.UNKNOWN;

  @GuardedBy("this")
  private @Nullable Request last;

  /** What was added since the last request. */
  @GuardedBy("this")
  private long addedBytes;

  /** {@code waited} completes when {@code reply} does, or after {@link #WAIT_MAX}. */
  private record Request(CompletableFuture<?> reply, CompletableFuture<?> waited, Deadline valid) {}

  /** By how many bytes a figure may be outdated. */
  static long tolerance(QuotaUse use) {
    return use.quotaBytes() / 64;
  }

  QuotaUse latest() {
    return latest;
  }

  /** The quota use before an item of {@code itemBytes} is added to {@code queue}. */
  QuotaUse beforeAdding(QueueStorage queue, long itemBytes) {
    if (queue.sessions().context().async().isRemote()) {
      request(queue, itemBytes).waited().join();
    } else {
      read(queue).join();
    }
    return latest;
  }

  private CompletableFuture<?> read(QueueStorage queue) {
    return MemberExtensions.of(queue.store().async()).quotaUse().thenAccept(use -> latest = use);
  }

  private synchronized Request request(QueueStorage queue, long itemBytes) {
    addedBytes += itemBytes;
    boolean isOutdated = latest.quotaBytes() > 0 && addedBytes >= tolerance(latest);
    if (last == null || (last.reply().isDone() && (isOutdated || last.valid().isOver()))) {
      CompletableFuture<?> reply = read(queue);
      CompletableFuture<Boolean> waited = reply.handle((_, _) -> true);
      Ticker.Timer timer = queue.ticker().schedule(WAIT_MAX, () -> waited.complete(true));
      var _ = waited.thenRun(timer::cancel);
      last = new Request(reply, waited, Deadline.after(VALID, queue.ticker()));
      addedBytes = itemBytes;
    }
    return last;
  }

  /** Makes the next call read again. */
  synchronized void invalidate() {
    addedBytes = tolerance(latest);
  }
}
