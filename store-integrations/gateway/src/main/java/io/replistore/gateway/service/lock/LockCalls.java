package io.replistore.gateway.service.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.FencedWrite;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.LockResponse;
import io.replistore.gateway.shaded.etcd.LockPb.UnlockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.UnlockResponse;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Wire;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The Lock service, for clients whose library has no lock recipe. */
public final class LockCalls {
  private final GatewayContext context;

  public LockCalls(GatewayContext context) {
    this.context = context;
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(LockGrpc.getLockMethod(), this::lock),
        new Call.Single<>(LockGrpc.getUnlockMethod(), this::unlock));
  }

  private CompletableFuture<LockResponse> lock(LockRequest request, Caller caller) {
    KeyQueue queue = new KeyQueue(Wire.key(request.getName()), caller);
    return CancellableFuture.of(queue.join(LeaseId.of(request.getLease()), Bytes.empty()))
        .then(place ->
            CancellableFuture.of(
                    new LockWaiter(queue, caller, place, EtcdStatus.SESSION_EXPIRED::exception)
                        .begin())
                .map(header ->
                    LockResponse.newBuilder()
                        .setHeader(context.header(header))
                        .setKey(Wire.bytes(place.key()))
                        .build()));
  }

  private CompletableFuture<UnlockResponse> unlock(UnlockRequest request, Caller caller) {
    KeyRange key = KeyRange.single(Wire.key(request.getKey()));
    return FencedWrite.commit(
            caller, false, (store, timeout) -> store.kv().delete(key, o -> o.timeout(timeout)))
        .thenApply(result ->
            UnlockResponse.newBuilder().setHeader(context.header(result.header())).build());
  }
}
