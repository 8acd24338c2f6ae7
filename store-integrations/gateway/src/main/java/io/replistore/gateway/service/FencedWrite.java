package io.replistore.gateway.service;

import io.replistore.api.AsyncStore;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A write that is authorized atomically: it is committed on condition that the users, and the keys
 * of its leases, still are as the permit requires. If they are not, nothing is written, and the
 * request is authorized again and retried. The condition adds no revision and no round trip.
 *
 * <p>There can be no condition on a client, or in a view of {@code viewFor}, whose keys need not
 * include the users. The write is then authorized after a read barrier, so it misses only an auth
 * change that is committed while it is in flight.
 */
public final class FencedWrite<T> {
  private final AsyncStore store;
  private final Write<T> write;
  private final Permit permit;
  private final boolean hasId;
  private final long deadlineNanos;

  /** One attempt of a write. */
  @FunctionalInterface
  public interface Write<T> {
    CompletableFuture<T> to(AsyncStore store, Duration timeout);
  }

  private FencedWrite(Caller caller, AsyncStore store, Write<T> write) {
    WriteId id = caller.writeId();
    this.hasId = id != null;
    this.store = id == null ? store : MemberExtensions.of(store).once(id);
    this.write = write;
    this.permit = caller.permit();
    this.deadlineNanos = System.nanoTime() + caller.timeout().toNanos();
  }

  /** Commits {@code write} if the caller is authorized at the revision of the commit. */
  public static <T> CompletableFuture<T> commit(Caller caller, Write<T> write) {
    return commit(caller, true, write);
  }

  /**
   * The same, with a choice of thread.
   *
   * @param returnsKeys if not, the response is so small that another thread would cost more
   */
  public static <T> CompletableFuture<T> commit(
      Caller caller, boolean returnsKeys, Write<T> write) {
    AsyncStore store = returnsKeys ? caller.async() : caller.direct();
    return new FencedWrite<>(caller, store, write).attempt(caller.timeout());
  }

  /** The same for a transaction. */
  public static CompletableFuture<TxnResult> commit(Caller caller, TxnRequest request) {
    return commit(caller, (store, timeout) -> store.txn(request, o -> o.timeout(timeout)));
  }

  private CompletableFuture<T> attempt(Duration timeout) {
    Optional<AsyncStore> fenced = fenced();
    if (fenced.isEmpty()) {
      return permit.refresh(timeout).thenCompose(granted -> write.to(store, remaining()));
    }
    return write
        .to(fenced.get(), timeout)
        .exceptionallyCompose(failure ->
            ErrorMapping.unwrapped(failure) instanceof ConditionFailedException
                ? permit.refresh(remaining()).thenCompose(granted -> retry(failure))
                : CompletableFuture.failedFuture(failure));
  }

  /** The failure is remembered for an ID, so only the client can retry, with a new one. */
  private CompletableFuture<T> retry(Throwable failure) {
    return hasId ? CompletableFuture.failedFuture(failure) : attempt(remaining());
  }

  private Optional<AsyncStore> fenced() {
    try {
      return permit.seesUsers()
          ? MemberExtensions.of(store).when(permit.condition())
          : Optional.empty();
    } catch (LimitExceededException e) {
      // The client has so many permissions that they do not fit into a condition.
      return Optional.empty();
    }
  }

  private Duration remaining() {
    long nanos = deadlineNanos - System.nanoTime();
    if (nanos <= 0) {
      throw EtcdStatus.TIMED_OUT.exception();
    }
    return Duration.ofNanos(nanos);
  }
}
