package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** The snippets of docs/guide/errors.md. */
public final class ErrorsGuide {
  private ErrorsGuide() {}

  /** Submits the same payment twice; it is recorded once. */
  public static void main(String[] args) throws InterruptedException {
    try (ReplicatedStore store = InMemoryStore.create()) {
      put(store);
      System.out.println(pay(store, "7f3a").succeeded());
      System.out.println(pay(store, "7f3a").succeeded());
    }
  }

  static void put(ReplicatedStore store) {
    try {
      store.kv().put("/config/rate", "100", o -> o.timeout(Duration.ofSeconds(30)));
    } catch (RequestException e) {
      System.out.println("not applied; fix the request: " + e.getMessage());
    } catch (UnavailableException e) {
      System.out.println("not applied; safe to retry: " + e.getMessage());
    } catch (IndeterminateException e) {
      System.out.println("possibly applied; retry only if idempotent: " + e.getMessage());
    }
  }

  static TxnResult pay(ReplicatedStore store, String requestId) throws InterruptedException {
    String marker = "/requests/" + requestId;
    Txn payment =
        store
            .txn()
            .when(Compare.notExists(marker))
            .then(Op.put(marker, "", o -> o.ttl(Duration.ofDays(1))))
            .then(Op.put("/orders/7/state", "paid"));
    return retry(5, payment::commit);
  }

  /** Retries an idempotent request with exponential backoff and jitter. */
  public static <T> T retry(int attemptsMax, Supplier<T> idempotentRequest)
      throws InterruptedException {
    StoreException unknownOutcome = null;
    for (int attempt = 1; ; attempt++) {
      try {
        return idempotentRequest.get();
      } catch (StoreException e) {
        if (e instanceof IndeterminateException) {
          unknownOutcome = e;
        }
        boolean retriable =
            e instanceof UnavailableException || e instanceof IndeterminateException;
        if (!retriable || attempt >= attemptsMax) {
          throw unknownOutcome != null ? unknownOutcome : e;
        }
        Thread.sleep(ThreadLocalRandom.current().nextLong(50L << Math.min(attempt, 6)));
      }
    }
  }
}
