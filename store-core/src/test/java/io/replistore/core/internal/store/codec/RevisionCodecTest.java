package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RevisionCodecTest {
  private static final long SEED = 20_240_917;

  @Test
  void encode_mainAndSub_areBigEndian() {
    assertThat(RevisionCodec.encode(0x0102030405060708L, 0x0a0b0c0d))
        .isEqualTo(Hex.bytes("0102030405060708 0a0b0c0d"));
    assertThat(RevisionCodec.lowest(2)).isEqualTo(Hex.bytes("0000000000000002 00000000"));
  }

  @Test
  void decode_encoded_roundTrips() {
    byte[] key = RevisionCodec.encode(Long.MAX_VALUE, Integer.MAX_VALUE);

    assertThat(RevisionCodec.main(key)).isEqualTo(Long.MAX_VALUE);
    assertThat(RevisionCodec.sub(key)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void order_ofEncodedKeys_matchesRevisionOrder() {
    Random random = new Random(SEED);
    for (int i = 0; i < 1000; i++) {
      long main = random.nextLong() >>> (1 + random.nextInt(60));
      long otherMain = random.nextInt(4) == 0 ? main : random.nextLong() >>> 1;
      int sub = random.nextInt(Integer.MAX_VALUE);
      int otherSub = random.nextInt(Integer.MAX_VALUE);
      int expected =
          main == otherMain ? Integer.compare(sub, otherSub) : Long.compare(main, otherMain);

      int actual =
          Arrays.compareUnsigned(
              RevisionCodec.encode(main, sub), RevisionCodec.encode(otherMain, otherSub));

      assertThat(Integer.signum(actual)).as("seed %d, step %d", SEED, i).isEqualTo(expected);
    }
  }

  @Test
  void decode_wrongLength_isCorrupt() {
    assertThatThrownBy(() -> RevisionCodec.main(new byte[11]))
        .isInstanceOf(CorruptionException.class)
        .hasMessage("a revision key has 11 bytes, needs 12");
    assertThatThrownBy(() -> RevisionCodec.sub(new byte[13]))
        .isInstanceOf(CorruptionException.class);
  }
}
