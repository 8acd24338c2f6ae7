package io.replistore.raft.internal.io.transport.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.raft.internal.io.transport.Hello;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HandshakeTest {
  private static final Hello INTRODUCTION = new Hello("orders", "a", "b");

  @Test
  void encode_givesTheBytesOfTheProtocol() {
    assertThat(HexFormat.of().formatHex(Handshake.encode(INTRODUCTION)))
        .isEqualTo("52504c53" + "0001" + "00066f7264657273" + "000161" + "000162");
    assertThat(HexFormat.of().formatHex(Handshake.accept("b")))
        .isEqualTo("52504c530001" + "00000162");
    assertThat(HexFormat.of().formatHex(Handshake.reject("no")))
        .isEqualTo("52504c530001" + "0100026e6f");
  }

  @Test
  void decode_encoded_isTheSame() throws Exception {
    assertThat(Handshake.decodeHello(ByteBuffer.wrap(Handshake.encode(INTRODUCTION))))
        .isEqualTo(INTRODUCTION);
    assertThat(Handshake.decodeResponse(ByteBuffer.wrap(Handshake.accept("b")))).isEqualTo("b");
    assertThatThrownBy(() -> Handshake.decodeResponse(ByteBuffer.wrap(Handshake.reject("full"))))
        .isInstanceOf(Handshake.RejectedException.class)
        .hasMessageContaining("full");
  }

  @Test
  void decode_anotherVersion_isRejectedAsSuch() {
    byte[] later = Handshake.encode(INTRODUCTION);
    later[5] = 2;

    assertThatThrownBy(() -> Handshake.decodeHello(ByteBuffer.wrap(later)))
        .hasMessage("unsupported protocol version 2, expected 1");
  }

  @Test
  void decode_mutated_isAnIntroductionOrRejected() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      byte[] bytes = Handshake.encode(INTRODUCTION);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      ByteBuffer in = ByteBuffer.wrap(bytes, 0, random.nextInt(bytes.length + 1));
      try {
        Hello read = Handshake.decodeHello(in);
        assertThat(read.toString()).matches("[\\w=\\[\\], .-]+");
      } catch (Handshake.RejectedException e) {
        assertThat(e).hasMessageNotContaining(new String(bytes, ISO_8859_1));
      }
    }
  }
}
