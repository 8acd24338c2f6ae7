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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Runs the console's calls in a client's view of the store, and with its permissions. */
public final class AdminAccess {
  private final CallLimiter limiter;
  private final Executor blocking;

  public AdminAccess(CallLimiter limiter, Executor blocking) {
    this.limiter = limiter;
    this.blocking = blocking;
  }

  /** Runs a view of {@link Admin} on local data. */
  public <T> CompletableFuture<T> view(Caller caller, Bytes namespace, Function<Admin, T> view) {
    return read(caller, user -> view.apply(admin(user, namespace)));
  }

  /** Runs {@code read} on local data. It must keep to the ordered ranges that it gets. */
  public <T> CompletableFuture<T> keys(Caller caller, Function<List<KeyRange>, T> read) {
    return read(caller, user -> read.apply(user.permit().access().readable()));
  }

  /** Reads local data, authorized by users that are at least as new as that data. */
  private <T> CompletableFuture<T> read(Caller caller, Function<Caller, T> read) {
    return asUser(
        caller, user -> user.permit().confirm().thenCompose(granted -> confirmed(user, read)));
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
                .thenCompose(granted ->
                    GatewayContext.on(blocking, () -> operation.apply(admin(user, namespace)))));
  }

  /** Admits every user, like a status request: only {@link Admin} knows which keys a call needs. */
  private <T> CompletableFuture<T> asUser(
      Caller caller, Function<Caller, CompletableFuture<T>> action) {
    return limiter.respondLike(StatusRequest.getDefaultInstance(), caller, action, failure -> {});
  }

  private <T> CompletableFuture<T> confirmed(Caller user, Function<Caller, T> read) {
    Permit permit = user.permit();
    Users before = permit.users();
    return permit
        .after(GatewayContext.on(blocking, () -> read.apply(user)))
        .thenApply(result -> {
          if (!permit.users().isSameAs(before)) {
            throw Status.UNAVAILABLE
                .withDescription("users or roles changed during the request; retry")
                .asRuntimeException();
          }
          return result;
        });
  }

  private static Admin admin(Caller user, Bytes namespace) {
    Access access = user.permit().access();
    AdminOptions options =
        new AdminOptions(
            user.user(),
            range -> isVisible(range) && access.mayRead(range),
            range -> isVisible(range) && access.mayWrite(range));
    return NamespaceAdmins.of(user.store(), namespace, options);
  }

  private static boolean isVisible(KeyRange range) {
    return ReservedKeys.allOthers().contains(range.start());
  }
}
