package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class HessianWriterTest {
  /** Lengths around the chunk boundaries and the buffer retention limit. */
  private static final int[] LENGTHS = {
    0, 100, 16_000, 17_000, 32_768, 32_769, 32_783, 32_784, 98_319
  };

  @Test
  void toByteArray_consecutiveWriters_leakNoEarlierBytes() {
    for (int length : LENGTHS) {
      for (int next : LENGTHS) {
        checkWrites(length, (byte) 1);
        checkWrites(next, (byte) 2);
      }
    }
  }

  private static void checkWrites(int length, byte content) {
    byte[] value = new byte[length];
    Arrays.fill(value, content);
    byte[] written = new HessianWriter(length).putBytes(value).putInt(length).toByteArray();
    HessianReader in = new HessianReader(written);
    assertThat(in.takeArray("value")).isEqualTo(value);
    assertThat(in.takeInt("length")).isEqualTo(length);
    in.expectEnd("value");
  }

  @Test
  void toByteArray_manySmallValues_containsAll() {
    for (int round = 0; round < 3; round++) {
      HessianWriter out = new HessianWriter(1);
      for (int i = 0; i < 10_000; i++) {
        out.putInt(i * round);
      }
      HessianReader in = new HessianReader(out.toByteArray());
      for (int i = 0; i < 10_000; i++) {
        assertThat(in.takeInt("value")).isEqualTo(i * round);
      }
      in.expectEnd("values");
    }
  }

  @Test
  void put_twoWritersAtOnce_doNotMix() {
    new HessianWriter(1).putInt(0).toByteArray();
    HessianWriter one = new HessianWriter(1).putInt(1);
    HessianWriter two = new HessianWriter(1).putInt(2);

    assertThat(new HessianReader(one.toByteArray()).takeInt("one")).isEqualTo(1);
    assertThat(new HessianReader(two.toByteArray()).takeInt("two")).isEqualTo(2);
  }

  @Test
  void put_afterToByteArray_isRejected() {
    HessianWriter writer = new HessianWriter(1).putInt(1);
    assertThat(writer.toByteArray()).hasSize(1);

    assertThatThrownBy(() -> writer.putInt(2)).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(writer::toByteArray).isInstanceOf(IllegalStateException.class);
  }
}
