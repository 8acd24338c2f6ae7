package io.replistore.gateway.service.flow;

import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A pending response, held so that it can be cancelled if the client disconnects. It is released on
 * completion: a large response would otherwise stay on the heap until the client has read all of
 * it.
 */
public final class PendingResponse {
  private final AtomicReference<@Nullable Future<?>> response;

  public PendingResponse(Future<?> response) {
    this.response = new AtomicReference<>(response);
  }

  /** Releases the completed response. */
  public void forget() {
    response.set(null);
  }

  /** Cancels the response, because the client no longer waits. */
  public void cancel() {
    Future<?> open = response.getAndSet(null);
    if (open != null) {
      open.cancel(false);
    }
  }
}
