package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RequestOp;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** gRPC messages that cannot be parsed get a specific status, and log no stack trace. */
class InvalidMessageTest {
  private static final String TOO_LARGE = "RESOURCE_EXHAUSTED: etcdserver: request is too large";

  private final Logger grpcLog = Logger.getLogger("io.replistore.gateway.shaded.grpc");
  private final List<Throwable> logged = new CopyOnWriteArrayList<>();
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          if (entry.getThrown() != null && !entry.getLoggerName().contains("Orphan")) {
            logged.add(entry.getThrown());
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };
  private final Served served = Served.open();

  @BeforeEach
  void listen() {
    grpcLog.addHandler(handler);
  }

  @AfterEach
  void stillServes_andLoggedNothing() {
    try (served) {
      served.put("k", "v");
      assertThat(logged).isEmpty();
    } finally {
      grpcLog.removeHandler(handler);
    }
  }

  private static TxnRequest nested(int depth) {
    PutRequest put = PutRequest.newBuilder().setKey(Served.bytes("deep")).build();
    RequestOp.Builder op = RequestOp.newBuilder().setRequestPut(put);
    for (int i = 0; i < depth; i++) {
      op = RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addSuccess(op));
    }
    return op.getRequestTxn();
  }

  @Test
  void nestedTransaction_beyondTheLimit_hasTooManyOperations() {
    for (int depth : new int[] {200, 256, 300}) {
      assertRejected(
          () -> KVGrpc.newBlockingStub(served.channel()).txn(nested(depth)),
          "INVALID_ARGUMENT: etcdserver: too many operations in txn request");
    }
  }

  @Test
  void nestedTransaction_deeperThanProtobufsDefault_isExecuted() {
    // The response is as deep as the request, so this client could not parse it.
    TxnRequest request =
        TxnRequest.newBuilder()
            .addFailure(RequestOp.newBuilder().setRequestTxn(nested(100)))
            .build();
    assertThat(KVGrpc.newBlockingStub(served.channel()).txn(request).getSucceeded()).isTrue();
  }

  @Test
  void oversized_isTooLarge_alsoIfCompressed() {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(Served.bytes("k"))
            .setValue(Served.bytes("v".repeat(3 << 20)))
            .build();
    var client = KVGrpc.newBlockingStub(served.channel());
    for (int i = 0; i < 5; i++) {
      assertRejected(() -> client.put(put), TOO_LARGE);
    }
    assertRejected(() -> client.withCompression("gzip").put(put), TOO_LARGE);
  }

  @Test
  void malformed_inAStream_endsIt() throws Exception {
    try (RawGrpc grpc = new RawGrpc(served)) {
      grpc.begin("Watch/Watch", 9);
      assertThat(grpc.nextStatus()).startsWith("13 the request is not a valid protobuf message");
    }
  }
}
