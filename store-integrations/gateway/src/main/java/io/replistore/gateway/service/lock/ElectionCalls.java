package io.replistore.gateway.service.lock;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.FencedWrite;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.service.lock.KeyQueue.Place;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignResponse;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderKey;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderResponse;
import io.replistore.gateway.shaded.etcd.ElectionPb.ProclaimRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ProclaimResponse;
import io.replistore.gateway.shaded.etcd.ElectionPb.ResignRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ResignResponse;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Wire;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The Election service, for clients whose library has no election recipe. */
public final class ElectionCalls {
  private final GatewayContext context;

  public ElectionCalls(GatewayContext context) {
    this.context = context;
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(ElectionGrpc.getCampaignMethod(), this::campaign),
        new Call.Single<>(ElectionGrpc.getProclaimMethod(), this::proclaim),
        new Call.Single<>(ElectionGrpc.getLeaderMethod(), this::leader),
        new Call.Streamed<>(
            ElectionGrpc.getObserveMethod(),
            (responses, caller) -> new ObserveStream(context, responses, caller)),
        new Call.Single<>(ElectionGrpc.getResignMethod(), this::resign));
  }

  private CompletableFuture<CampaignResponse> campaign(CampaignRequest request, Caller caller) {
    KeyQueue queue = new KeyQueue(Wire.key(request.getName()), caller);
    Bytes value = Wire.bytes(request.getValue());
    return CancellableFuture.of(queue.join(LeaseId.of(request.getLease()), value))
        .then(place ->
            CancellableFuture.of(withValue(place, value, caller))
                .then(changed ->
                    new LockWaiter(queue, caller, place, EtcdStatus.LEASE_NOT_FOUND::exception)
                        .begin())
                .map(header -> elected(request, place, header)));
  }

  /** Campaigning again with the same lease keeps the position, and may update the value. */
  private static CompletableFuture<?> withValue(Place place, Bytes value, Caller caller) {
    return place.value().equals(value)
        ? CompletableFuture.completedFuture(place)
        : FencedWrite.commit(caller, proclamation(place, value));
  }

  private static TxnRequest proclamation(Place place, Bytes value) {
    return TxnRequest.when(place.isKept())
        .then(Op.put(place.key(), value, o -> o.lease(place.lease())));
  }

  private CampaignResponse elected(CampaignRequest request, Place place, Header header) {
    return CampaignResponse.newBuilder()
        .setHeader(context.header(header))
        .setLeader(
            LeaderKey.newBuilder()
                .setName(request.getName())
                .setKey(Wire.bytes(place.key()))
                .setRev(place.created().value())
                .setLease(place.lease().value()))
        .build();
  }

  private CompletableFuture<ProclaimResponse> proclaim(ProclaimRequest request, Caller caller) {
    Place place = place(request.hasLeader(), request.getLeader());
    return FencedWrite.commit(caller, proclamation(place, Wire.bytes(request.getValue())))
        .thenApply(result -> {
          requireLeader(result);
          return ProclaimResponse.newBuilder().setHeader(context.header(result.header())).build();
        });
  }

  private static void requireLeader(TxnResult result) {
    if (!result.succeeded()) {
      throw EtcdStatus.ELECTION_NOT_LEADER.exception();
    }
  }

  private CompletableFuture<ResignResponse> resign(ResignRequest request, Caller caller) {
    Place place = place(request.hasLeader(), request.getLeader());
    return FencedWrite.commit(caller, place.removal())
        .thenApply(result ->
            ResignResponse.newBuilder().setHeader(context.header(result.header())).build());
  }

  private static Place place(boolean isGiven, LeaderKey leader) {
    if (!isGiven) {
      throw EtcdStatus.ELECTION_LEADER_MISSING.exception();
    }
    return new Place(
        Wire.key(leader.getKey()),
        Revision.of(Math.max(0, leader.getRev())),
        LeaseId.of(leader.getLease()),
        Bytes.empty());
  }

  private CompletableFuture<LeaderResponse> leader(LeaderRequest request, Caller caller) {
    return new KeyQueue(Wire.key(request.getName()), caller).first().thenApply(this::leader);
  }

  private LeaderResponse leader(RangeResult result) {
    KeyValue leader = result.first();
    if (leader == null) {
      throw EtcdStatus.ELECTION_NO_LEADER.exception();
    }
    return LeaderResponse.newBuilder()
        .setHeader(context.header(result.header()))
        .setKv(Wire.keyValue(leader))
        .build();
  }
}
