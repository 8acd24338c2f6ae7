package io.replistore.gateway.service.lease;

import io.replistore.api.KeyRange;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.auth.Access;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.FencedWrite;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.RecipeExtensions;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseGrantResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseKeepAliveResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseLeasesResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseRevokeResponse;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseStatus;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveRequest;
import io.replistore.gateway.shaded.etcd.LeasePb.LeaseTimeToLiveResponse;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Wire;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The Lease service; TTLs are whole seconds. */
public final class LeaseCalls {
  /** The minimum TTL that etcd grants. */
  private static final long SECONDS_MIN = 2;

  private final GatewayContext context;

  public LeaseCalls(GatewayContext context) {
    this.context = context;
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(LeaseGrpc.getLeaseGrantMethod(), this::grant),
        new Call.Single<>(LeaseGrpc.getLeaseRevokeMethod(), this::revoke),
        new Call.Streamed<>(
            LeaseGrpc.getLeaseKeepAliveMethod(),
            (responses, caller) -> new KeepAliveStream(this, responses, caller)),
        new Call.Single<>(LeaseGrpc.getLeaseTimeToLiveMethod(), this::timeToLive),
        new Call.Single<>(LeaseGrpc.getLeaseLeasesMethod(), this::list));
  }

  /** Whole seconds; at least 1 for a live lease, since clients treat 0 as expired. */
  private static long seconds(Duration time) {
    return Math.max(1, time.toSeconds());
  }

  private CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request, Caller caller) {
    Duration ttl = Duration.ofSeconds(Math.max(SECONDS_MIN, request.getTTL()));
    LeaseId id = LeaseId.of(request.getID());
    CompletableFuture<Lease> granted =
        FencedWrite.commit(
            caller,
            (store, timeout) -> {
              AsyncLeases leases = RecipeExtensions.withReserve(caller, store).leases();
              return id.isNone() ? leases.grant(ttl) : leases.grant(id, ttl);
            });
    return granted.thenApply(lease ->
        LeaseGrantResponse.newBuilder()
            .setHeader(context.header(lease.header()))
            .setID(lease.id().value())
            .setTTL(seconds(lease.ttl()))
            .build());
  }

  private CompletableFuture<LeaseRevokeResponse> revoke(LeaseRevokeRequest request, Caller caller) {
    LeaseId id = LeaseId.of(request.getID());
    // The span protects the keys of others even where the write can have no condition.
    return FencedWrite.commit(
            caller,
            (store, timeout) -> store.leases().revoke(id, caller.permit().access().writableSpan()))
        .thenApply(revoked ->
            LeaseRevokeResponse.newBuilder().setHeader(context.header(revoked.header())).build());
  }

  /** Renews a lease. An unknown lease is not an error: its TTL is 0. */
  CompletableFuture<LeaseKeepAliveResponse> keepAlive(
      LeaseKeepAliveRequest request, Caller caller) {
    return ErrorMapping.unlessLeaseUnknown(
        caller
            .async()
            .leases()
            .keepAlive(LeaseId.of(request.getID()))
            .thenApply(lease ->
                LeaseKeepAliveResponse.newBuilder()
                    .setHeader(context.header(lease.header()))
                    .setID(request.getID())
                    .setTTL(seconds(lease.ttl()))
                    .build()),
        () ->
            context
                .position(caller)
                .thenApply(header ->
                    LeaseKeepAliveResponse.newBuilder()
                        .setHeader(context.header(header))
                        .setID(request.getID())
                        .build()));
  }

  private CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
      LeaseTimeToLiveRequest request, Caller caller) {
    AsyncLeases leases = caller.async().leases();
    LeaseId id = LeaseId.of(request.getID());
    return ErrorMapping.unlessLeaseUnknown(
        (request.getKeys() ? leases.timeToLive(id) : leases.timeToLiveWithoutKeys(id))
            .thenCompose(status ->
                caller
                    .permit()
                    .confirm()
                    .thenApply(granted -> known(request, status, caller.permit().access()))),
        () ->
            context
                .position(caller)
                .thenApply(header ->
                    LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(context.header(header))
                        .setID(request.getID())
                        .setTTL(-1)
                        .build()));
  }

  private LeaseTimeToLiveResponse known(
      LeaseTimeToLiveRequest request, io.replistore.api.lease.LeaseStatus status, Access access) {
    LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder()
            .setHeader(context.header(status.header()))
            .setID(request.getID())
            .setTTL(status.remaining().toSeconds()) // 0 in its last second
            // Rounded up, because a client's touch gives the key this TTL.
            .setGrantedTTL(seconds(status.granted().plusMillis(999)));
    if (request.getKeys()) {
      // A key may have been attached since the request was admitted.
      status.keys().forEach(key -> access.requireRead(KeyRange.single(key)));
      status.keys().forEach(key -> response.addKeys(Wire.bytes(key)));
    }
    return response.build();
  }

  private CompletableFuture<LeaseLeasesResponse> list(LeaseLeasesRequest request, Caller caller) {
    return context
        .leaseLists()
        .use(
            caller.store(),
            list -> {
              LeaseLeasesResponse.Builder response =
                  LeaseLeasesResponse.newBuilder().setHeader(context.header(list.header()));
              list.leases()
                  .forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id.value())));
              return CompletableFuture.completedFuture(response.build());
            });
  }
}
