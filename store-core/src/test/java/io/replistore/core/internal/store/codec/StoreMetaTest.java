package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreMetaTest {
  private static final String VALUE =
      "01 0000000000000011 0000000000000002 0000000000000009 0000000000000004 ffffffffffffffff"
          + "0000000000000190 00000000000000c8 0000000000000064 0000000000000200";

  @Test
  void encode_golden() {
    StoreMeta meta = new StoreMeta(17, 2, 9, 4, -1, new StoreSize(400, 200, 100), 512);

    assertThat(meta.encode()).isEqualTo(Hex.bytes(VALUE));
    assertThat(StoreMeta.decode(Hex.bytes(VALUE))).isEqualTo(meta);
    assertThat(Hex.of(StoreMeta.key())).isEqualTo("7374617465");
  }

  @Test
  void empty_isAtRevisionOne_andNeverCompacted_S1_1() {
    assertThat(StoreMeta.EMPTY)
        .isEqualTo(new StoreMeta(0, 0, 1, -1, -1, new StoreSize(0, 0, 0), 0));
    assertThat(StoreMeta.decode(StoreMeta.EMPTY.encode())).isEqualTo(StoreMeta.EMPTY);
  }

  @Test
  void decode_wrongLength_isCorrupt() {
    assertThatThrownBy(() -> StoreMeta.decode(Hex.bytes("01")))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> StoreMeta.decode(Hex.bytes(VALUE + "00")))
        .isInstanceOf(CorruptionException.class);
  }

  @ParameterizedTest
  @CsvSource({"LONG, 2", "SHORT, 3"})
  void encode_jumpIsPending_hasAVersionThatOlderReleasesReject(StoreMeta.Jump jump, byte version) {
    StoreMeta pending = StoreMeta.EMPTY.restoredAt(9, jump);

    assertThat(pending.encode()[0]).isEqualTo(version);
    assertThat(StoreMeta.decode(pending.encode())).isEqualTo(pending);
  }

  @Test
  void decode_newerLayout_isRejected() {
    assertThatThrownBy(() -> StoreMeta.decode(Hex.bytes("04" + VALUE.substring(2) + "0000")))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 4");
  }

  @ParameterizedTest
  @CsvSource({
    "-1, 0, 1, -1, -1",
    "0, -1, 1, -1, -1",
    "0, 0, 0, -1, -1",
    "0, 0, 3, 4, -1",
    "0, 0, 3, -2, -1",
    "0, 0, 3, 2, 3",
    "0, 0, 3, 2, -2",
  })
  void decode_impossibleValues_areCorrupt(
      long index, long term, long revision, long compact, long compacted) {
    byte[] value =
        new StoreMeta(index, term, revision, compact, compacted, StoreSize.EMPTY, 0).encode();

    assertThatThrownBy(() -> StoreMeta.decode(value)).isInstanceOf(CorruptionException.class);
  }

  @ParameterizedTest
  @CsvSource({"-1, 0, 0, 0", "0, 1, 2, 0", "0, 0, -1, 0", "0, 0, 0, -1"})
  void decode_impossibleSize_isCorrupt(
      long latest, long superseded, long compacted, long alarmQuota) {
    StoreSize size = new StoreSize(latest, superseded, compacted);
    byte[] value = new StoreMeta(0, 0, 3, 2, 2, size, alarmQuota).encode();

    assertThatThrownBy(() -> StoreMeta.decode(value)).isInstanceOf(CorruptionException.class);
  }
}
