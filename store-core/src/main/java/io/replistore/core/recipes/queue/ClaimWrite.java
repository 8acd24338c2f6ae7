package io.replistore.core.recipes.queue;

import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.recipes.session.SessionLease;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The write that ends a claim, retried in the background until it gets a response or the session
 * ends. The claim's guard makes repeating it safe.
 */
final class ClaimWrite implements SessionLease.Dependent {
  /** The pauses stay far below a TTL, so that a short outage leaves time for the write. */
  private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));

  private final QueueStorage storage;
  private final BoundSession session;
  private final Supplier<TxnRequest> request;
  private final Consumer<TxnResult> onResponse;
  private final Consumer<StoreException> onFailure;
  private volatile Ticker.@Nullable Timer timer;

  ClaimWrite(
      QueueStorage storage,
      BoundSession session,
      Supplier<TxnRequest> request,
      Consumer<TxnResult> onResponse,
      Consumer<StoreException> onFailure) {
    this.storage = storage;
    this.session = session;
    this.request = request;
    this.onResponse = onResponse;
    this.onFailure = onFailure;
  }

  void startNow() {
    session.sessionLease().add(this);
    send();
  }

  void startAfterBackoff() {
    session.sessionLease().add(this);
    sendLater();
  }

  private void send() {
    if (!session.isAlive()) {
      return;
    }
    CompletableFuture<?> unused =
        Futures.of(() -> storage.store().withReserve().async().txn(request.get()))
            .whenComplete(
                (result, failure) -> {
                  if (failure == null) {
                    session.sessionLease().remove(this);
                    onResponse.accept(result);
                  } else {
                    onFailure.accept(RequestFailures.asStoreException(failure));
                    sendLater();
                  }
                });
  }

  private void sendLater() {
    if (session.isAlive()) {
      timer = storage.ticker().schedule(backoff.next(), this::send);
    }
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    Ticker.Timer next = timer;
    if (next != null) {
      next.cancel();
    }
  }
}
