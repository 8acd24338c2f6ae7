package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RpcCodecTest {
  private static final RpcCodec.Request REQUEST =
      new RpcCodec.Request(
          "orders",
          MemberId.of("node-a"),
          PeerCall.KEEP_ALIVE,
          5_000,
          new RpcCodec.Payload(new byte[] {1, 2, 3}));

  @Test
  void encode_knownMessages_matchesTheFormatBytes() {
    assertThat(HexFormat.of().formatHex(RpcCodec.encode(REQUEST)))
        .isEqualTo("91066f7264657273066e6f64652d61913c13889323010203");
    assertThat(
            HexFormat.of()
                .formatHex(
                    RpcCodec.encode(
                        new RpcCodec.Response.Done(new RpcCodec.Payload(new byte[] {9})))))
        .isEqualTo("9191912109");
    assertThat(HexFormat.of().formatHex(RpcCodec.encode(new RpcCodec.Response.NotLeader())))
        .isEqualTo("9192");
    assertThat(
            HexFormat.of()
                .formatHex(
                    RpcCodec.encode(
                        new RpcCodec.Response.Failed(
                            new OverloadedException("pendingRequestsMax", 10)))))
        .isEqualTo("91939e1270656e64696e6752657175657374734d6178ea");
  }

  @Test
  void decodeRequest_encoded_roundTrips() {
    RpcCodec.Request decoded = RpcCodec.decodeRequest(RpcCodec.encode(REQUEST));

    assertThat(decoded.cluster()).isEqualTo("orders");
    assertThat(decoded.target()).isEqualTo(MemberId.of("node-a"));
    assertThat(decoded.call()).isEqualTo(PeerCall.KEEP_ALIVE);
    assertThat(decoded.timeoutMillis()).isEqualTo(5_000);
    assertThat(decoded.payload().bytes()).containsExactly(1, 2, 3);
  }

  @Test
  void decodeResponse_encoded_roundTrips() {
    StoreException reason = new OverloadedException("pendingRequestsMax", 10);

    RpcCodec.Response failed =
        RpcCodec.decodeResponse(RpcCodec.encode(new RpcCodec.Response.Failed(reason)));

    assertThat(((RpcCodec.Response.Failed) failed).reason()).hasMessage(reason.getMessage());
    assertThat(RpcCodec.decodeResponse(RpcCodec.encode(new RpcCodec.Response.NotLeader())))
        .isEqualTo(new RpcCodec.Response.NotLeader());
    assertThat(RpcCodec.decodeLease(RpcCodec.encodeLease(-5))).isEqualTo(-5);
    assertThat(RpcCodec.decodeMember(RpcCodec.encodeMember(MemberId.of("b"))))
        .isEqualTo(MemberId.of("b"));
  }

  @Test
  void decode_mutated_isAMessageOrRejected() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      byte[] requestBytes = RpcCodec.encode(REQUEST);
      Mutations.mutate(requestBytes, random);
      byte[] response =
          RpcCodec.encode(new RpcCodec.Response.Failed(new RandomValues(i).failure()));
      Mutations.mutate(response, random);
      assertReadsOrRejects(() -> RpcCodec.decodeRequest(requestBytes), requestBytes);
      assertReadsOrRejects(() -> RpcCodec.decodeResponse(response), response);
    }
  }

  private static void assertReadsOrRejects(Runnable decode, byte[] bytes) {
    try {
      decode.run();
    } catch (MalformedMessageException e) {
      assertThat(e).hasMessageStartingWith("malformed");
    } catch (RuntimeException | Error e) {
      throw new AssertionError(HexFormat.of().formatHex(bytes), e);
    }
  }

  @Test
  void decodeRequest_lengthExceedsInput_isRejectedBeforeAllocation() {
    HessianWriter out = new HessianWriter(64);
    out.putInt(1).putString("orders").putString("a").putInt(0).putLong(1).putInt(2_000_000_000);

    assertThatThrownBy(() -> RpcCodec.decodeRequest(out.toByteArray()))
        .isInstanceOf(MalformedMessageException.class);
  }
}
