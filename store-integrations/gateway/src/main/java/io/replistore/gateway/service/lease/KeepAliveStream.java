package io.replistore.gateway.service.lease;

import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Renews leases concurrently: a client sends all its keep-alives over one stream, and a slow
 * renewal must not make the other leases expire.
 */
final class KeepAliveStream implements Call.Requests<LeaseKeepAliveRequest> {
  private static final int PENDING_MAX = 256;
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final LeaseCalls leases;
  private final ResponseQueue<LeaseKeepAliveResponse> responses;
  private final Caller caller;

  /** Counts the renewals in flight, plus one while the client may send more. */
  private final AtomicInteger pending = new AtomicInteger(1);

  KeepAliveStream(
      LeaseCalls leases, ResponseQueue<LeaseKeepAliveResponse> responses, Caller caller) {
    this.leases = leases;
    this.responses = responses;
    this.caller = caller;
  }

  @Override
  public CompletableFuture<?> next(LeaseKeepAliveRequest request) {
    boolean isFull = pending.incrementAndGet() > PENDING_MAX;
    CompletableFuture<Void> renewal =
        leases.keepAlive(request, caller).handle((response, failure) -> finish(response, failure));
    return isFull ? renewal : DONE;
  }

  private @Nullable Void finish(
      @Nullable LeaseKeepAliveResponse response, @Nullable Throwable failure) {
    if (response != null) {
      responses.send(response);
    } else if (failure != null) {
      responses.fail(failure);
    }
    release();
    return null;
  }

  private void release() {
    if (pending.decrementAndGet() == 0) {
      responses.end();
    }
  }

  @Override
  public void onLast() {
    release();
  }

  @Override
  public void onClosed() {}
}
