package io.replistore.raft.internal.io.jraft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.util.CrcUtil;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The checksum of log entries, which is in every log and in messages of every release. */
class LogChecksumTest {
  private static final long POLYNOMIAL = 0x42F0E1EBA9EA3693L;

  @Test
  void crc64_ofTheCheckString_matchesTheStandard() {
    assertThat(CrcUtil.crc64("123456789".getBytes(US_ASCII))).isEqualTo(0x6C40DF5F0B497347L);
  }

  @Test
  void crc64_anyLengthAndOffset_matchesTheBitwiseImplementation() {
    byte[] bytes = new byte[100];
    new Random(1).nextBytes(bytes);
    for (int offset = 0; offset < 20; offset++) {
      for (int length = 0; offset + length <= bytes.length; length++) {
        long expected = bitByBit(bytes, offset, length);
        ByteBuffer part = ByteBuffer.wrap(bytes, offset, length);
        assertThat(CrcUtil.crc64(bytes, offset, length)).isEqualTo(expected);
        assertThat(CrcUtil.crc64(part)).isEqualTo(expected);
        assertThat(CrcUtil.crc64(part.slice().asReadOnlyBuffer())).isEqualTo(expected);
        assertThat(part.remaining()).isEqualTo(length);
      }
    }
  }

  private static long bitByBit(byte[] bytes, int offset, int length) {
    long crc = 0;
    for (int i = offset; i < offset + length; i++) {
      crc ^= (long) bytes[i] << 56;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc << 1) ^ (crc < 0 ? POLYNOMIAL : 0);
      }
    }
    return crc;
  }
}
