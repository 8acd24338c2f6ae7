package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseCodecTest {
  private static final String VALUE = "01 0000000000002710 0000000000000005 0000000000000009";

  @Test
  void key_golden() {
    assertThat(LeaseCodec.key(0x0102030405060708L)).isEqualTo(Hex.bytes("4c 0102030405060708"));
    assertThat(LeaseCodec.key(-2)).isEqualTo(Hex.bytes("4c fffffffffffffffe"));
    assertThat(LeaseCodec.id(Hex.bytes("4c fffffffffffffffe"))).isEqualTo(-2);
    assertThat(LeaseCodec.lowest()).isEqualTo(LeaseCodec.key(1));
    assertThat(LeaseCodec.end()).isEqualTo(Hex.bytes("4d"));
  }

  @Test
  void encode_golden() {
    LeaseCodec.Entry lease = new LeaseCodec.Entry(10_000, 5, 9);

    assertThat(LeaseCodec.encode(lease)).isEqualTo(Hex.bytes(VALUE));
    assertThat(LeaseCodec.decode(Hex.bytes(VALUE))).isEqualTo(lease);
  }

  @Test
  void attachment_golden() {
    byte[] attachment = LeaseCodec.attachment(7, Bytes.utf8("ab"));

    assertThat(attachment).isEqualTo(Hex.bytes("4b 0000000000000007 6162"));
    assertThat(LeaseCodec.attachedKey(attachment)).isEqualTo(Bytes.utf8("ab"));
    assertThat(LeaseCodec.attachmentValue()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 7, Long.MAX_VALUE, Long.MIN_VALUE, -2, -1})
  void attachmentBounds_containOnlyTheKeysOfOneLease(long id) {
    byte[] from = LeaseCodec.attachments(id);
    byte[] to = LeaseCodec.attachmentsEnd(id);

    assertThat(isBetween(LeaseCodec.attachment(id, Bytes.of((byte) 0)), from, to)).isTrue();
    assertThat(isBetween(LeaseCodec.attachment(id, highestKey()), from, to)).isTrue();
    assertThat(isBetween(LeaseCodec.attachment(id - 1, highestKey()), from, to)).isFalse();
    assertThat(isBetween(LeaseCodec.attachment(id + 1, Bytes.of((byte) 0)), from, to)).isFalse();
    assertThat(isBetween(LeaseCodec.key(0), from, to)).isFalse();
  }

  private static Bytes highestKey() {
    return Bytes.of((byte) 0xff, (byte) 0xff);
  }

  private static boolean isBetween(byte[] key, byte[] from, byte[] to) {
    return Arrays.compareUnsigned(key, from) >= 0 && Arrays.compareUnsigned(key, to) < 0;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "01", VALUE + "00", "01 0000000000002710"})
  void decode_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> LeaseCodec.decode(Hex.bytes(hex)))
        .isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_newerLayout_isRejected() {
    assertThatThrownBy(() -> LeaseCodec.decode(Hex.bytes("03" + VALUE.substring(2))))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 3");
  }

  @Test
  void keys_damaged_areCorrupt() {
    assertThatThrownBy(() -> LeaseCodec.id(Hex.bytes("4c 00000000000007")))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> LeaseCodec.id(Hex.bytes("4b 0000000000000007")))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> LeaseCodec.attachedKey(Hex.bytes("4b 0000000000000007")))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> LeaseCodec.attachedKey(Hex.bytes("4c 0000000000000007 61")))
        .isInstanceOf(CorruptionException.class);
  }
}
