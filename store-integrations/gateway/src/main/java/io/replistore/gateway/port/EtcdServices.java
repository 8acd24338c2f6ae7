package io.replistore.gateway.port;

import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.admin.AuthCalls;
import io.replistore.gateway.service.admin.ClusterCalls;
import io.replistore.gateway.service.admin.HealthCalls;
import io.replistore.gateway.service.admin.MaintenanceCalls;
import io.replistore.gateway.service.kv.KeyValueCalls;
import io.replistore.gateway.service.lease.LeaseCalls;
import io.replistore.gateway.service.lock.ElectionCalls;
import io.replistore.gateway.service.lock.LockCalls;
import io.replistore.gateway.service.watch.WatchStream;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import java.util.List;
import java.util.stream.Stream;

/** All calls of the etcd API. */
public final class EtcdServices {
  private EtcdServices() {}

  /** The calls that the gateway of {@code context} serves. */
  public static List<Call<?, ?>> all(GatewayContext context) {
    return Stream.of(
            new KeyValueCalls(context).all(),
            watch(context),
            new LeaseCalls(context).all(),
            new ClusterCalls(context).all(),
            new MaintenanceCalls(context).all(),
            new AuthCalls(context).all(),
            new LockCalls(context).all(),
            new ElectionCalls(context).all(),
            HealthCalls.all())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Call<?, ?>> watch(GatewayContext context) {
    return List.of(
        new Call.Streamed<>(
            WatchGrpc.getWatchMethod(),
            (responses, caller) -> new WatchStream(context, responses, caller)));
  }
}
