package io.replistore.gateway.service.admin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckRequest;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Streams this member's serving status, now and on every change. */
final class HealthStream implements Call.Requests<HealthCheckRequest> {
  private final ResponseQueue<HealthCheckResponse> responses;
  private final ReplicatedStore store;

  @GuardedBy("this")
  private HealthCheckResponse reported = HealthCheckResponse.getDefaultInstance();

  @GuardedBy("this")
  private @Nullable Subscription subscription;

  @GuardedBy("this")
  private boolean isClosed;

  HealthStream(ResponseQueue<HealthCheckResponse> responses, ReplicatedStore store) {
    this.responses = responses;
    this.store = store;
  }

  @Override
  public CompletableFuture<?> next(HealthCheckRequest request) {
    report();
    Subscription made = store.cluster().addHealthListener(health -> report());
    synchronized (this) {
      subscription = made;
      if (isClosed) {
        made.close();
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  private synchronized void report() {
    HealthCheckResponse now = HealthCalls.response(store);
    if (!now.equals(reported)) {
      reported = now;
      responses.send(now);
    }
  }

  @Override
  public synchronized void onClosed() {
    isClosed = true;
    if (subscription != null) {
      subscription.close();
    }
  }
}
