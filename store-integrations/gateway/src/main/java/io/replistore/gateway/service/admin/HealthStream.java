package io.replistore.gateway.service.admin;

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
  private final ResponseQueue<HealthCheckResponse> answers;
  private final ReplicatedStore store;

  // Guarded by this object.
  private HealthCheckResponse told = HealthCheckResponse.getDefaultInstance();
  private @Nullable Subscription subscription;
  private boolean isClosed;

  HealthStream(ResponseQueue<HealthCheckResponse> answers, ReplicatedStore store) {
    this.answers = answers;
    this.store = store;
  }

  @Override
  public CompletableFuture<?> next(HealthCheckRequest request) {
    tell();
    Subscription made = store.cluster().addHealthListener(health -> tell());
    synchronized (this) {
      subscription = made;
      if (isClosed) {
        made.close();
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  private synchronized void tell() {
    HealthCheckResponse now = HealthCalls.answer(store);
    if (!now.equals(told)) {
      told = now;
      answers.send(now);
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
