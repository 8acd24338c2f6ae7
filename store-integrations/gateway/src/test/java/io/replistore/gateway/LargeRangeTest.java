package io.replistore.gateway;

import static io.replistore.gateway.Served.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest.SortOrder;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.RangeStreamResponse;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Ranges that are sent in parts: by {@code RangeStream}, or as one response above the limit. */
@NeedsSockets
class LargeRangeTest {
  private static final int KEYS = 40;
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).build();

  private final Served served = open(1 << 20);

  /** A window that does not grow, so that a client that does not read stops the gateway. */
  private final ManagedChannel channel =
      NettyChannelBuilder.forAddress(served.gateway().addresses().get(0))
          .usePlaintext()
          .flowControlWindow(256 << 10)
          .maxInboundMessageSize(64 << 20)
          .build();

  private static Served open(long responseBytesMax) {
    StoreLimits limits = StoreLimits.builder().responseBytesMax(responseBytesMax).build();
    ReplicatedStore store = InMemoryStore.create(o -> o.limits(limits));
    for (int i = 0; i < KEYS; i++) {
      store.kv().put("k" + i, "v".repeat(i * 10_000));
    }
    return Served.open(store, o -> o.limits(GatewayLimits.DEFAULT.withResponseBytesMax(4 << 20)));
  }

  @AfterEach
  void close() {
    channel.shutdownNow();
    served.close();
  }

  private static RangeResponse streamed(Channel channel, RangeRequest request) {
    return merged(KVGrpc.newBlockingStub(channel).rangeStream(request));
  }

  private static RangeResponse merged(Iterator<RangeStreamResponse> parts) {
    RangeResponse.Builder whole = RangeResponse.newBuilder();
    while (parts.hasNext()) {
      assertThat(whole.clone().clearKvs().build())
          .as("before the last part")
          .isEqualTo(RangeResponse.getDefaultInstance());
      whole.mergeFrom(parts.next().getRangeResponse());
    }
    return whole.build();
  }

  @Test
  void parts_mergeToTheResponseOfAStoreWithoutTheLimit() {
    try (Served unlimited = open(64 << 20)) {
      for (RangeRequest.Builder variant :
          List.of(
              ALL.toBuilder(),
              ALL.toBuilder().setLimit(KEYS),
              ALL.toBuilder().setLimit(KEYS - 1).setSortOrder(SortOrder.ASCEND),
              ALL.toBuilder().setRevision(30).setSerializable(true),
              ALL.toBuilder().setKeysOnly(true).setRangeEnd(bytes("\0")),
              ALL.toBuilder().setCountOnly(true).setLimit(1),
              ALL.toBuilder().setKey(bytes("k7")).clearRangeEnd(),
              ALL.toBuilder().setKey(bytes("z")))) {
        RangeRequest request = variant.build();
        RangeResponse expected =
            KVGrpc.newBlockingStub(unlimited.channel())
                .withMaxInboundMessageSize(64 << 20)
                .range(request);

        // Not isEqualTo, which would print megabytes.
        assertThat(streamed(served.channel(), request).equals(expected)).as("%s", request).isTrue();
        assertThat(KVGrpc.newBlockingStub(channel).range(request).equals(expected))
            .as("%s", request)
            .isTrue();
      }
    }
  }

  @Test
  void stream_rejectsWhatEtcdRejects() {
    Map.of(
            ALL.toBuilder().clearKey(), "INVALID_ARGUMENT: etcdserver: key is not provided",
            ALL.toBuilder().setRevision(1_000), "future revision",
            ALL.toBuilder().setSortOrder(SortOrder.DESCEND),
                "UNIMPLEMENTED: RangeStream does not support custom sort orders",
            ALL.toBuilder().setMinModRevision(1),
                "UNIMPLEMENTED: RangeStream does not support revision filters")
        .forEach((request, text) ->
            assertThatThrownBy(() -> streamed(channel, request.build()))
                .hasMessageContaining(text));
  }

  @Test
  void parts_needReadPermissionForTheWholeRange() {
    Login root = Login.enable(channel);
    root.permit(Permission.Type.READ, "k", "k9");
    Login user = Login.of(channel, "u", "p");

    assertThatThrownBy(() -> streamed(channel, ALL)).hasMessageContaining("user name is empty");
    assertThatThrownBy(() -> streamed(user.channel(), ALL))
        .hasMessageContaining("permission denied");
    assertThatThrownBy(() -> user.kv().range(ALL)).hasMessageContaining("permission denied");
    assertThat(user.range("k", "k9").getKvsCount()).isEqualTo(KEYS - 1);
    RangeRequest everything = ALL.toBuilder().setRangeEnd(bytes("\0")).build();
    assertThat(streamed(root.channel(), everything).getKvsCount())
        .as("without the users")
        .isEqualTo(KEYS);
  }

  @Test
  void stream_keepsItsRevision() {
    Iterator<RangeStreamResponse> parts = KVGrpc.newBlockingStub(channel).rangeStream(ALL);
    assertThat(parts.hasNext()).isTrue();
    Revision deleted = served.store().kv().delete(KeyRange.prefix("k")).revision();

    RangeResponse whole = merged(parts);
    assertThat(whole.getKvsCount()).isEqualTo(KEYS);
    assertThat(whole.getHeader().getRevision()).isEqualTo(deleted.value() - 1);
  }

  /** Returns when the gateway has begun a response that its client does not read. */
  private Received<RangeRequest, RangeResponse> unreadRange() throws Exception {
    String before = sentBytes();
    Received<RangeRequest, RangeResponse> client = new Received<>(0);
    KVGrpc.newStub(channel).range(ALL, client);
    await().until(() -> !sentBytes().equals(before));
    return client;
  }

  private String sentBytes() throws Exception {
    return served
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("etcd_network_client_grpc_sent"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void compactionDuringAResponse_failsIt() throws Exception {
    Received<RangeRequest, RangeResponse> client = unreadRange();
    served.store().kv().compact(served.store().kv().put("k", "v").revision());
    client.read(1);

    assertThatThrownBy(client.end()::join).hasMessageContaining("has been compacted");
    assertThat(client.responses()).isEmpty();
  }

  @Test
  void callersThatGiveUp_leaveTheBudgetToOthers() throws Exception {
    for (int i = 0; i < 8; i++) {
      unreadRange().cancel();
    }

    List<Future<RangeResponse>> ranges = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      ranges.add(KVGrpc.newFutureStub(channel).range(ALL));
    }
    for (Future<RangeResponse> range : ranges) {
      assertThat(range.get().getKvsCount()).isEqualTo(KEYS);
    }
    assertThat(served.get("/metrics").body()).doesNotContain("ResourceExhausted");
  }
}
