package io.replistore.gateway.service;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.lease.LeaseList;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Lists all leases. The store limits the size of one list; this limits all that are in use. */
public final class LeaseLists {
  /** The heap per lease: its ID in the store's list, and its message in a response. */
  static final int LEASE_BYTES = 80;

  private final LongSupplier count;
  private final SendBudget budget;
  private final Executor blocking;

  /**
   * Lists on {@code blocking}.
   *
   * @param count the number of leases in the store
   * @param bytesMax the limit for concurrent lists; a sole list always fits
   */
  public LeaseLists(LongSupplier count, long bytesMax, Executor blocking) {
    this.count = count;
    this.budget = new SendBudget(bytesMax, bytesMax, blocking);
    this.blocking = blocking;
  }

  /** The result of {@code action}, which may hold the list until its future completes. */
  @SuppressWarnings("FutureReturnValueIgnored") // The result follows the nested future.
  public <T> CompletableFuture<T> use(
      ReplicatedStore store, Function<LeaseList, CompletableFuture<T>> action) {
    return CancellableFuture.of(GatewayContext.on(blocking, () -> start(store, action)))
        .then(result -> result);
  }

  private <T> CompletableFuture<T> start(
      ReplicatedStore store, Function<LeaseList, CompletableFuture<T>> action) {
    SendBudget.Share share = budget.share();
    if (!share.take(count.getAsLong() * LEASE_BYTES)) {
      throw EtcdStatus.TOO_MANY_REQUESTS.exception();
    }
    try {
      return Outcomes.after(action.apply(list(store)), (result, failure) -> share.release());
    } catch (RuntimeException | Error e) {
      share.release();
      throw e;
    }
  }

  private static LeaseList list(ReplicatedStore store) {
    try {
      return store.leases().list();
    } catch (ResponseTooLargeException e) {
      throw EtcdStatus.LEASE_LIST_TOO_LARGE.exception(); // This call cannot paginate.
    }
  }
}
