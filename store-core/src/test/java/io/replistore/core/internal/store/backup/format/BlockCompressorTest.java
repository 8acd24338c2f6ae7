package io.replistore.core.internal.store.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Which blocks are compressed. */
class BlockCompressorTest {
  private static final byte[] TEXT =
      "a value like many others\n".repeat(5_000).getBytes(StandardCharsets.US_ASCII);

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new Random(1).nextBytes(bytes);
    return bytes;
  }

  @Test
  void compress_decision_dependsOnlyOnTheBlock() {
    try (BlockCompressor one = new BlockCompressor();
        BlockCompressor other = new BlockCompressor()) {
      for (int i = 0; i < 10; i++) {
        byte[] random = random(100_000 + i);
        assertThat(one.compress(random, random.length)).isNull();
      }
      assertThat(one.compress(TEXT, TEXT.length))
          .isNotNull()
          .hasSizeLessThan(TEXT.length / 10)
          .isEqualTo(other.compress(TEXT, TEXT.length));
    }
  }

  @Test
  void compress_shortBlock_isNotCompressed() {
    try (BlockCompressor compressor = new BlockCompressor()) {
      assertThat(compressor.compress(TEXT, 1_000)).isNull();
    }
  }
}
