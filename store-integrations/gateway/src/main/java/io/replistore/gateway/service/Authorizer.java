package io.replistore.gateway.service;

import io.replistore.api.KeyRange;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.auth.Access;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.auth.Permissions;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Authorizes requests. The first check uses the users that this member knows, which may be
 * outdated; {@link Permissions.Timing} says how each kind of request is checked against current
 * ones.
 */
public final class Authorizer {
  private final GatewayContext context;
  private final Authenticator authenticator;

  /** Authenticates clients with the guard of {@code context}. */
  public Authorizer(GatewayContext context) {
    this.context = context;
    this.authenticator = context.authenticator();
  }

  /**
   * The result of {@code action}, which gets the caller with its permit, or the rejection. What it
   * throws is a failure of the future too. If that is cancelled before the request is admitted,
   * nothing more is done.
   */
  <A> CompletableFuture<A> pass(
      Message request, Caller caller, Function<Caller, CompletableFuture<A>> action) {
    ExactlyOnce.identifyCluster(caller, context.identity().clusterId());
    Permit permit = permit(request, caller);
    return whenAdmitted(
        request,
        caller,
        permit,
        () -> {
          CompletableFuture<A> result = action.apply(caller.with(permit));
          return Permissions.timing(request) == Permissions.Timing.AFTER_READ
              ? permit.after(result)
              : result;
        });
  }

  /** The same for a request of a stream, which confirms its own permit before it sends keys. */
  <A> CompletableFuture<A> passInStream(
      Message request, Caller caller, Supplier<CompletableFuture<A>> action) {
    return whenAdmitted(request, caller, permit(request, caller), action);
  }

  private Permit permit(Message request, Caller caller) {
    return new Permit(
        authenticator,
        caller,
        new Permit.Rule() {
          @Override
          public CompletableFuture<Boolean> check(Access access) {
            return Authorizer.this.check(request, caller, access);
          }

          @Override
          public List<LeaseId> writtenLeases(Access access) {
            return Permissions.check(request, access).written().stream().map(LeaseId::of).toList();
          }
        });
  }

  @SuppressWarnings("ReferenceEquality")
  private <A> CompletableFuture<A> whenAdmitted(
      Message request, Caller caller, Permit permit, Supplier<CompletableFuture<A>> action) {
    try {
      CompletableFuture<Boolean> admitted = admit(request, caller, permit);
      if (admitted == Permit.GRANTED) {
        return action.get();
      }
      CancellableFuture<A> response = CancellableFuture.of(admitted).then(passed -> action.get());
      response.cancelWith(admitted);
      return response;
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Boolean> admit(Message request, Caller caller, Permit permit) {
    if (Permissions.isOpen(request)) {
      return Permit.GRANTED;
    }
    return authenticator.isReady()
        ? authorize(request, caller, permit)
        : authenticator
            .ready(!Permissions.isLocal(request) || caller.needsLogin())
            .thenCompose(known -> authorize(request, caller, permit));
  }

  @SuppressWarnings("ReferenceEquality")
  private CompletableFuture<Boolean> authorize(Message request, Caller caller, Permit permit) {
    if (request instanceof WatchRequest) {
      // Its stream has newer information, and reports the error in a response, after which clients
      // log in again.
      return Permit.GRANTED;
    }
    if (Permissions.timing(request) == Permissions.Timing.AFTER_BARRIER) {
      return permit.refresh(caller.timeout());
    }
    CompletableFuture<Boolean> first = permit.check(authenticator.users().now());
    if (first == Permit.GRANTED) {
      return first;
    }
    CancellableFuture<Boolean> second =
        CancellableFuture.always(first, granted -> again(first, request, caller, permit));
    second.cancelWith(first);
    return second;
  }

  /**
   * After a lease lookup this member has caught up, and may know newer users. A rejection may be
   * outdated as well: the client may just have received its token or role on another member.
   */
  private CompletableFuture<Boolean> again(
      CompletableFuture<Boolean> first, Message request, Caller caller, Permit permit) {
    return first
        .thenCompose(granted -> permit.confirm())
        .exceptionallyCompose(failure -> {
          if (!Permit.isRejection(failure)) {
            return CompletableFuture.failedFuture(failure);
          }
          return Permissions.isLocal(request)
              ? authenticator.current().applied().thenCompose(permit::check)
              : permit.refresh(caller.timeout());
        });
  }

  private CompletableFuture<Boolean> check(Message request, Caller caller, Access access) {
    Permissions.Leases leases = Permissions.check(request, access);
    if (!leases.written().isEmpty()) {
      return each(leases.written(), caller, access.unwritable());
    }
    return request instanceof LeaseLeasesRequest
        ? context
            .leaseLists()
            .use(
                caller.store(),
                all ->
                    CancellableFuture.each(
                        all.leases(), id -> check(id.value(), caller, access.unreadable())))
        : each(leases.read(), caller, access.unreadable());
  }

  private static CompletableFuture<Boolean> each(
      Collection<Long> leases, Caller caller, List<KeyRange> forbidden) {
    return leases.isEmpty()
        ? Permit.GRANTED
        : CancellableFuture.each(leases, lease -> check(lease, caller, forbidden));
  }

  private static CompletableFuture<Boolean> check(
      long lease, Caller caller, List<KeyRange> forbidden) {
    // The request itself reports a missing lease.
    return ErrorMapping.unlessLeaseUnknown(
            AttachedKeys.of(caller.async().leases()).hasKeyIn(LeaseId.of(lease), forbidden),
            () -> CompletableFuture.completedFuture(false))
        .thenApply(isForbidden -> {
          if (isForbidden) {
            throw EtcdStatus.NOT_PERMITTED.exception();
          }
          return true;
        });
  }
}
