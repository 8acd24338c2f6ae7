package io.replistore.core.internal.frontend;

import io.replistore.api.error.OverloadedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Limits the number of requests in flight. A request counts from its call until its response is
 * complete, which includes waiting for this member to apply the write.
 */
public final class InFlightLimit {
  private final String limit;
  private final int maximum;
  private final AtomicInteger inside = new AtomicInteger();

  /**
   * Admits up to {@code maximum} requests.
   *
   * @param limit the limit's name in {@link OverloadedException}
   */
  public InFlightLimit(String limit, int maximum) {
    this.limit = limit;
    this.maximum = maximum;
  }

  /**
   * Runs {@code request} and returns its future. If the limit is reached, the request is not run,
   * and the future fails with an {@link OverloadedException}.
   */
  public <T> CompletableFuture<T> admit(Supplier<CompletableFuture<T>> request) {
    if (inside.incrementAndGet() > maximum) {
      inside.decrementAndGet();
      return CompletableFuture.failedFuture(new OverloadedException(limit, maximum));
    }
    CompletableFuture<T> response;
    try {
      response = request.get();
    } catch (Throwable e) {
      inside.decrementAndGet();
      throw e;
    }
    return response.whenComplete((done, failure) -> inside.decrementAndGet());
  }

  public int count() {
    return inside.get();
  }
}
