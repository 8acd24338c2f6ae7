package io.replistore.client.internal.request;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseList;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.client.internal.route.Call;
import io.replistore.client.internal.route.Call.Kind;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.client.internal.wire.Responses;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveResponse;
import io.replistore.gateway.shaded.google.protobuf.Message;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The lease requests. TTLs are whole seconds in etcd's protocol, so they are rounded up. */
public final class LeaseRequests {
  /** Needs no confirmation: a server that ignores it applies its ordinary quota. */
  static final Map<String, String> RESERVE = Map.of(ExtensionNames.RESERVE, "1");

  private final Calls calls;
  private final Position position;
  private final RequestValidator validator;
  private final StoreLimits limits;
  private final Map<String, String> ofGrants;

  public LeaseRequests(Calls calls, Position position, StoreLimits limits) {
    this(calls, position, limits, Map.of());
  }

  private LeaseRequests(
      Calls calls, Position position, StoreLimits limits, Map<String, String> ofGrants) {
    this.calls = calls;
    this.position = position;
    this.validator = new RequestValidator(limits);
    this.limits = limits;
    this.ofGrants = ofGrants;
  }

  /** Requests whose grants ask for the reserve above the quota. */
  public LeaseRequests withReserve() {
    return new LeaseRequests(calls, position, limits, RESERVE);
  }

  /** The server chooses the ID if it is {@link LeaseId#NONE}. */
  public CompletableFuture<Lease> grant(LeaseId id, Duration ttl, Deadline deadline) {
    long seconds = (validator.leaseTtlMillis(ttl) + 999) / 1_000;
    long known = position.revision();
    LeaseGrantRequest request =
        LeaseGrantRequest.newBuilder().setID(id.value()).setTTL(seconds).build();
    return calls
        .send(
            new Call<>(
                    "grant",
                    Kind.OTHER_WRITE,
                    LeaseGrpc.getLeaseGrantMethod(),
                    request,
                    LeaseGrantResponse::getHeader)
                .with(ofGrants, replies -> {}),
            deadline)
        .handle((response, failure) -> {
          if (failure != null) {
            throw CallFailure.rejectionOf(failure) == Rejection.TTL_TOO_LARGE
                ? new InvalidDurationException(
                    "ttl",
                    ttl,
                    Collections.min(List.of(limits.leaseTtlMax(), Duration.ofSeconds(seconds - 1))))
                : explained(failure, id);
          }
          return new Lease(
              position.header(response.getHeader(), known),
              LeaseId.of(response.getID()),
              Duration.ofSeconds(response.getTTL()));
        });
  }

  /** The protocol has no condition, so a key that is attached after the check is deleted too. */
  public CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within, Deadline deadline) {
    validator.checkRange(within);
    if (within.equals(KeyRange.all())) {
      return revoke(id, deadline);
    }
    return timeToLive(id, true, deadline)
        .thenCompose(status ->
            status.keys().stream().allMatch(within::contains)
                ? revoke(id, deadline)
                : CompletableFuture.failedFuture(new LeaseKeysOutsideException(id, within)));
  }

  private CompletableFuture<LeaseRevoked> revoke(LeaseId id, Deadline deadline) {
    LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id.value()).build();
    return send(
        new Call<>(
            "revoke",
            Kind.OTHER_WRITE,
            LeaseGrpc.getLeaseRevokeMethod(),
            request,
            LeaseRevokeResponse::getHeader),
        id,
        deadline,
        (header, response) -> new LeaseRevoked(header, id));
  }

  /** Each renewal is a stream of its own, so that a late response cannot count for a later one. */
  public CompletableFuture<Lease> keepAlive(LeaseId id, Deadline deadline) {
    LeaseKeepAliveRequest request = LeaseKeepAliveRequest.newBuilder().setID(id.value()).build();
    return send(
        new Call<>(
            "keepAlive",
            Kind.RENEWAL,
            LeaseGrpc.getLeaseKeepAliveMethod(),
            request,
            LeaseKeepAliveResponse::getHeader),
        id,
        deadline,
        (header, response) -> {
          if (response.getTTL() <= 0) {
            throw new LeaseNotFoundException(id);
          }
          return new Lease(header, id, Duration.ofSeconds(response.getTTL()));
        });
  }

  public CompletableFuture<LeaseStatus> timeToLive(
      LeaseId id, boolean withKeys, Deadline deadline) {
    LeaseTimeToLiveRequest request =
        LeaseTimeToLiveRequest.newBuilder().setID(id.value()).setKeys(withKeys).build();
    return send(
        new Call<>(
            "timeToLive",
            Kind.QUERY,
            LeaseGrpc.getLeaseTimeToLiveMethod(),
            request,
            LeaseTimeToLiveResponse::getHeader),
        id,
        deadline,
        (header, response) -> {
          if (response.getGrantedTTL() == 0) {
            throw new LeaseNotFoundException(id);
          }
          return new LeaseStatus(
              header,
              id,
              Duration.ofSeconds(response.getGrantedTTL()),
              Duration.ofSeconds(Math.max(0, response.getTTL())),
              response.getKeysList().stream().map(Responses::bytes).sorted().toList());
        });
  }

  public CompletableFuture<LeaseList> list(Deadline deadline) {
    return send(
        new Call<>(
            "listing leases",
            Kind.SERIALIZABLE,
            LeaseGrpc.getLeaseLeasesMethod(),
            LeaseLeasesRequest.getDefaultInstance(),
            LeaseLeasesResponse::getHeader),
        LeaseId.NONE,
        deadline,
        (header, response) ->
            new LeaseList(
                header,
                response.getLeasesList().stream()
                    .map(lease -> LeaseId.of(lease.getID()))
                    .sorted()
                    .toList()));
  }

  /** A server takes these headers from its own data, which may be behind an earlier response. */
  private <Q extends Message, A, R> CompletableFuture<R> send(
      Call<Q, A> call, LeaseId id, Deadline deadline, BiFunction<Header, A, R> result) {
    long known = position.revision();
    return calls
        .send(call, deadline)
        .handle((response, failure) -> {
          if (failure != null) {
            throw explained(failure, id);
          }
          return result.apply(position.header(call.header().apply(response), known), response);
        });
  }

  private static StoreException explained(Throwable failure, LeaseId id) {
    return switch (CallFailure.rejectionOf(failure)) {
      case LEASE_NOT_FOUND -> new LeaseNotFoundException(id);
      case LEASE_EXISTS -> new LeaseExistsException(id);
      default -> Explanations.unexplained(failure);
    };
  }
}
