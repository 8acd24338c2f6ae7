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

class RecordCodecTest {
  private static final String PUT =
      "01 50 000000000000000b 0000000000000003 0000000000000002 0000000000000007 00000002 6b31"
          + " 7661";
  private static final String TOMBSTONE = "01 44 000000000000000b 00000002 6b31";
  private static final Bytes KEY = Bytes.utf8("k1");

  @Test
  void encodePut_golden() {
    assertThat(RecordCodec.encodePut(11, KEY, 3, 2, 7, Bytes.utf8("va"))).isEqualTo(Hex.bytes(PUT));
  }

  @Test
  void encodeTombstone_golden() {
    assertThat(RecordCodec.encodeTombstone(11, KEY)).isEqualTo(Hex.bytes(TOMBSTONE));
  }

  @Test
  void decode_put_roundTrips() {
    assertThat(RecordCodec.decode(Hex.bytes(PUT)))
        .isEqualTo(new RecordCodec.Entry(false, KEY, 3, 2, 7, Bytes.utf8("va"), 0));
    assertThat(RecordCodec.isTombstone(Hex.bytes(PUT))).isFalse();
    assertThat(RecordCodec.value(Hex.bytes(PUT))).isEqualTo(Bytes.utf8("va"));
  }

  @Test
  void decode_emptyValue_isEmptyNotAbsent() {
    byte[] record = RecordCodec.encodePut(11, KEY, 3, 2, 0, Bytes.empty());

    assertThat(RecordCodec.decode(record).value()).isEqualTo(Bytes.empty());
    assertThat(RecordCodec.decode(record).tombstone()).isFalse();
  }

  @Test
  void decode_tombstone_hasOnlyTheKey() {
    assertThat(RecordCodec.decode(Hex.bytes(TOMBSTONE)))
        .isEqualTo(new RecordCodec.Entry(true, KEY, 0, 0, 0, Bytes.empty(), 0));
    assertThat(RecordCodec.value(Hex.bytes(TOMBSTONE))).isEqualTo(Bytes.empty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "01",
        "01 50",
        "01 50 000000000000000b 0000000000000003 0000000000000002 0000000000000007 00000003 6b31",
        "01 50 000000000000000b 0000000000000003 0000000000000002 0000000000000007 00000000 6b31",
        "01 50 000000000000000b 0000000000000003 0000000000000002 0000000000000007 ffffffff 6b31",
        "01 58 000000000000000b 0000000000000003 0000000000000002 0000000000000007 00000002 6b31",
        "01 44 000000000000000b 00000001 6b31",
        "01 44 000000000000000b 00000003 6b31",
      })
  void decode_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> RecordCodec.decode(Hex.bytes(hex)))
        .isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_truncatedBeforeTheValue_isCorrupt() {
    byte[] record = Hex.bytes(PUT);
    for (int length = 0; length < record.length - 2; length++) {
      byte[] cut = Arrays.copyOf(record, length);
      assertThatThrownBy(() -> RecordCodec.decode(cut)).isInstanceOf(CorruptionException.class);
    }
  }

  @Test
  void supersededBefore_putOrTombstone_isDecoded() {
    assertThat(RecordCodec.supersededBefore(Hex.bytes(PUT))).isEqualTo(11);
    assertThat(RecordCodec.supersededBefore(Hex.bytes(TOMBSTONE))).isEqualTo(11);
    assertThatThrownBy(() -> RecordCodec.supersededBefore(RecordCodec.encodeTombstone(-1, KEY)))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> RecordCodec.supersededBefore(Hex.bytes("01 44 00000000")))
        .isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_newerLayout_isRejected() {
    assertThatThrownBy(() -> RecordCodec.decode(Hex.bytes(TOMBSTONE.replace("01 44", "02 44"))))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 2");
  }
}
