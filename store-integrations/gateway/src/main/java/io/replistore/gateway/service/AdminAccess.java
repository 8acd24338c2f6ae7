package io.replistore.gateway.service;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.internal.NamespaceAdmins;
import io.replistore.gateway.auth.Access;
import io.replistore.gateway.auth.Users;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ReservedKeys;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Runs calls of {@link Admin} in a client's view of the store, and with its permissions. */
public final class AdminAccess {
  private final CallLimiter limiter;
  private final Executor blocking;

  public AdminAccess(CallLimiter limiter, Executor blocking) {
    this.limiter = limiter;
    this.blocking = blocking;
  }

  /** Reads local data, authorized by users that are at least as new as that data. */
  public <T> CompletableFuture<T> view(Caller caller, Bytes namespace, Function<Admin, T> view) {
    return asUser(
        caller,
        user -> user.permit().confirm().thenCompose(granted -> read(user, namespace, view)));
  }

  /**
   * Runs an operation after a read barrier, so it misses only an auth change that is committed
   * while it is in flight.
   */
  public <T> CompletableFuture<T> operate(
      Caller caller, Bytes namespace, Function<Admin, T> operation) {
    return asUser(
        caller,
        user ->
            user.permit()
                .refresh(user.timeout())
                .thenCompose(granted -> run(user, namespace, operation)));
  }

  /** Admits every user, like a status request: only {@link Admin} knows which keys a call needs. */
  private <T> CompletableFuture<T> asUser(
      Caller caller, Function<Caller, CompletableFuture<T>> action) {
    return limiter.respondLike(StatusRequest.getDefaultInstance(), caller, action, failure -> {});
  }

  private <T> CompletableFuture<T> read(Caller user, Bytes namespace, Function<Admin, T> view) {
    Permit permit = user.permit();
    Users before = permit.users();
    return permit
        .after(run(user, namespace, view))
        .thenApply(result -> {
          if (!permit.users().isSameAs(before)) {
            throw Status.UNAVAILABLE
                .withDescription("users or roles changed during the request; retry")
                .asRuntimeException();
          }
          return result;
        });
  }

  private <T> CompletableFuture<T> run(Caller user, Bytes namespace, Function<Admin, T> call) {
    Access access = user.permit().access();
    AdminOptions options =
        new AdminOptions(
            user.user(),
            range -> isVisible(range) && access.mayRead(range),
            range -> isVisible(range) && access.mayWrite(range));
    return GatewayContext.on(
        blocking, () -> call.apply(NamespaceAdmins.of(user.store(), namespace, options)));
  }

  private static boolean isVisible(KeyRange range) {
    return ReservedKeys.allOthers().contains(range.start());
  }
}
