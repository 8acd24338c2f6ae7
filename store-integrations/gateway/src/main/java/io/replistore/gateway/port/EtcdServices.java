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

  /** The calls that the gateway of {@code home} serves. */
  public static List<Call<?, ?>> all(GatewayContext home) {
    return Stream.of(
            new KeyValueCalls(home).all(),
            watch(home),
            new LeaseCalls(home).all(),
            new ClusterCalls(home).all(),
            new MaintenanceCalls(home).all(),
            new AuthCalls(home).all(),
            new LockCalls(home).all(),
            new ElectionCalls(home).all(),
            HealthCalls.all())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Call<?, ?>> watch(GatewayContext home) {
    return List.of(
        new Call.Streamed<>(
            WatchGrpc.getWatchMethod(),
            (answers, caller) -> new WatchStream(home, answers, caller)));
  }
}
