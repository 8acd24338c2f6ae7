package io.replistore.core.internal.recipes.session;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Futures;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Releases the keys of a session that has ended. A namespace may not revoke a lease that has a key
 * outside of it, so it then deletes its own keys and leaves the rest to expire.
 */
record Revocation(AsyncStore store, LeaseId lease) {
  private static final Log log = Slf4jLog.of(Revocation.class);

  /** Deletions in flight. Each is a request of its own, because a transaction has a size limit. */
  private static final int DELETIONS_MAX = 128;

  /** Completes when the keys are gone, and fails if they may remain until the lease expires. */
  CompletableFuture<Void> send() {
    return Futures.of(() -> store.leases().revoke(lease))
        .thenAccept(revoked -> {})
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof NotPermittedException
                ? deleteOwnKeys()
                : CompletableFuture.failedFuture(failure))
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof LeaseNotFoundException
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Void> deleteOwnKeys() {
    log.warn(
        "a session's lease has keys outside of its namespace, which remain until it expires; open"
            + " the session on a store that contains all its keys lease={}",
        lease);
    return store.leases().timeToLive(lease).thenCompose(status -> delete(status.keys()));
  }

  private CompletableFuture<Void> delete(List<Bytes> keys) {
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (int from = 0; from < keys.size(); from += DELETIONS_MAX) {
      List<Bytes> batch = keys.subList(from, Math.min(keys.size(), from + DELETIONS_MAX));
      done =
          done.thenCompose(previous ->
              CompletableFuture.allOf(
                  batch.stream().map(this::delete).toArray(CompletableFuture<?>[]::new)));
    }
    return done;
  }

  /** Another client may have put the key since it was listed. */
  private CompletableFuture<?> delete(Bytes key) {
    return store.txn(TxnRequest.when(Compare.lease(key).isEqualTo(lease)).then(Op.delete(key)));
  }
}
