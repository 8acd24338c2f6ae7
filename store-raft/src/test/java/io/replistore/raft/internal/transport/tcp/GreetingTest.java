package io.replistore.raft.internal.transport.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.raft.internal.transport.Introduction;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GreetingTest {
  private static final Introduction INTRODUCTION = new Introduction("orders", "a", "b");

  @Test
  void encode_givesTheBytesOfTheProtocol() {
    assertThat(HexFormat.of().formatHex(Greeting.encode(INTRODUCTION)))
        .isEqualTo("52504c53" + "0001" + "00066f7264657273" + "000161" + "000162");
    assertThat(HexFormat.of().formatHex(Greeting.accept("b")))
        .isEqualTo("52504c530001" + "00000162");
    assertThat(HexFormat.of().formatHex(Greeting.refuse("no")))
        .isEqualTo("52504c530001" + "0100026e6f");
  }

  @Test
  void decode_encoded_isTheSame() throws Exception {
    assertThat(Greeting.decodeIntroduction(ByteBuffer.wrap(Greeting.encode(INTRODUCTION))))
        .isEqualTo(INTRODUCTION);
    assertThat(Greeting.decodeAnswer(ByteBuffer.wrap(Greeting.accept("b")))).isEqualTo("b");
    assertThatThrownBy(() -> Greeting.decodeAnswer(ByteBuffer.wrap(Greeting.refuse("full"))))
        .isInstanceOf(Greeting.RefusedException.class)
        .hasMessageContaining("full");
  }

  @Test
  void decode_anotherVersion_isRefusedAsSuch() {
    byte[] later = Greeting.encode(INTRODUCTION);
    later[5] = 2;

    assertThatThrownBy(() -> Greeting.decodeIntroduction(ByteBuffer.wrap(later)))
        .hasMessage("unsupported protocol version 2, expected 1");
  }

  @Test
  void decode_mutated_isAnIntroductionOrRefused() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      byte[] bytes = Greeting.encode(INTRODUCTION);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      ByteBuffer in = ByteBuffer.wrap(bytes, 0, random.nextInt(bytes.length + 1));
      try {
        Introduction read = Greeting.decodeIntroduction(in);
        assertThat(read.toString()).matches("[\\w=\\[\\], .-]+");
      } catch (Greeting.RefusedException e) {
        assertThat(e).hasMessageNotContaining(new String(bytes, ISO_8859_1));
      }
    }
  }
}
