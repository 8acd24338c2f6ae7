package io.replistore.server;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.Compare.CompareTarget;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;

/**
 * A warm-up request. The first request loads the classes that all later ones need, which takes
 * longer than some clients' timeouts, so the server sends one itself before it reports readiness.
 */
final class WarmUp {
  private static final Log log = Slf4jLog.of(WarmUp.class);
  private static final long SECONDS_MAX = 5;

  private WarmUp() {}

  /**
   * Sends the request; only to a gateway without TLS, as others may require a client certificate.
   */
  static void make(EtcdGateway gateway) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(gateway.addresses().getFirst())
            .usePlaintext()
            .proxyDetector(address -> null) // The connection goes to this process.
            .build();
    try {
      KVGrpc.newBlockingStub(channel)
          .withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS)
          .txn(changesNothing());
    } catch (StatusRuntimeException e) {
      log.debug("the warm-up request failed, possibly because it is unauthenticated", e);
    } finally {
      channel.shutdownNow();
    }
  }

  /** A delete with a compare that never holds: it changes nothing, but goes through consensus. */
  private static TxnRequest changesNothing() {
    ByteString key = ByteString.copyFromUtf8("health");
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    txn.addCompareBuilder().setKey(key).setTarget(CompareTarget.VERSION).setVersion(-1);
    txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
    return txn.build();
  }
}
