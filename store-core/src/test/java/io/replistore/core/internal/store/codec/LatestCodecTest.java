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

class LatestCodecTest {
  private static final String FIELDS =
      "0000000000000003 0000000000000009 00000001 0000000000000002 0000000000000007";

  private static IndexEntry decode(byte[] encoded) {
    return LatestCodec.decode(encoded, encoded.length);
  }

  private static Bytes decodeKey(byte[] encoded) {
    return LatestCodec.decodeKey(encoded, encoded.length);
  }

  @Test
  void key_golden() {
    assertThat(LatestCodec.key(Bytes.of((byte) 0, (byte) 0xff))).isEqualTo(Hex.bytes("4c 00ff"));
    assertThat(LatestCodec.end(Bytes.utf8("b"))).isEqualTo(Hex.bytes("4c 62"));
    assertThat(LatestCodec.end(null)).isEqualTo(Hex.bytes("4d"));
    assertThat(decodeKey(Hex.bytes("4c 00ff"))).isEqualTo(Bytes.of((byte) 0, (byte) 0xff));
  }

  @Test
  void encode_smallValue_isInlined() {
    byte[] encoded = LatestCodec.encode(3, 9, 1, 2, 7, Bytes.utf8("va"));

    assertThat(encoded).isEqualTo(Hex.bytes("01 01" + FIELDS + "00000002 7661"));
    assertThat(decode(encoded)).isEqualTo(new IndexEntry(3, 9, 1, 2, 7, 2, Bytes.utf8("va")));
  }

  @Test
  void decode_trailingBytes_areIgnored() {
    byte[] key = Hex.bytes("4c 61 ff");
    byte[] entry = Hex.bytes("01 01" + FIELDS + "00000002 7661 ff");

    assertThat(LatestCodec.decodeKey(key, 2)).isEqualTo(Bytes.utf8("a"));
    assertThat(LatestCodec.decode(entry, entry.length - 1).value()).isEqualTo(Bytes.utf8("va"));
  }

  @Test
  void encode_largeValue_isNotInlined() {
    Bytes longest = Bytes.of(new byte[LatestCodec.INLINE_BYTES_MAX]);
    Bytes tooLong = Bytes.of(new byte[LatestCodec.INLINE_BYTES_MAX + 1]);

    byte[] encoded = LatestCodec.encode(3, 9, 1, 2, 7, tooLong);

    assertThat(encoded).isEqualTo(Hex.bytes("01 00" + FIELDS + "00000401"));
    assertThat(decode(encoded)).isEqualTo(new IndexEntry(3, 9, 1, 2, 7, 1025, null));
    assertThat(decode(LatestCodec.encode(3, 9, 1, 2, 7, longest)).value()).isEqualTo(longest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "01",
        "01 01",
        "01 02" + FIELDS + "00000000",
        "01 00" + FIELDS + "00000001 76",
        "01 00" + FIELDS + "ffffffff",
        "01 01" + FIELDS + "00000002 76",
        "01 01" + FIELDS + "00000000 76"
      })
  void decode_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> decode(Hex.bytes(hex))).isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_truncatedHeader_isCorrupt() {
    byte[] encoded = Hex.bytes("01 01" + FIELDS + "00000000");
    for (int length = 0; length < encoded.length; length++) {
      byte[] cut = Arrays.copyOf(encoded, length);
      assertThatThrownBy(() -> decode(cut)).isInstanceOf(CorruptionException.class);
    }
  }

  @Test
  void decode_newerLayout_isRejected() {
    assertThatThrownBy(() -> decode(Hex.bytes("02 01" + FIELDS + "00000000")))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "4c", "48 61"})
  void decodeKey_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> decodeKey(Hex.bytes(hex))).isInstanceOf(CorruptionException.class);
  }
}
