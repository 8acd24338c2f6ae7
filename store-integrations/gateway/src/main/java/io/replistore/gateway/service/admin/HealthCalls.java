package io.replistore.gateway.service.admin;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.shaded.etcd.HealthGrpc;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckRequest;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse;
import io.replistore.gateway.shaded.etcd.HealthPb.HealthCheckResponse.ServingStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** gRPC's health service: a member serves while it is ready and knows a leader. */
public final class HealthCalls {
  private HealthCalls() {}

  public static List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(HealthGrpc.getCheckMethod(), HealthCalls::check),
        new Call.Streamed<>(
            HealthGrpc.getWatchMethod(),
            (responses, caller) -> new HealthStream(responses, caller.store())));
  }

  private static CompletableFuture<HealthCheckResponse> check(
      HealthCheckRequest request, Caller caller) {
    return CompletableFuture.completedFuture(response(caller.store()));
  }

  static HealthCheckResponse response(ReplicatedStore store) {
    return HealthCheckResponse.newBuilder()
        .setStatus(isServing(store) ? ServingStatus.SERVING : ServingStatus.NOT_SERVING)
        .build();
  }

  private static boolean isServing(ReplicatedStore store) {
    try {
      return store.status().leader().isPresent() && store.cluster().isReady();
    } catch (StoreException e) {
      return false;
    }
  }
}
