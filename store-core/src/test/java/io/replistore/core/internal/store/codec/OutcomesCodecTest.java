package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.store.codec.OutcomesCodec.Outcomes;
import io.replistore.core.internal.store.codec.RememberedOutcome.Id;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutcomesCodecTest {
  private static final String HEAD = "01 0000000000000003";
  private static final String CHANGED =
      "01 0000000000000010 0000000000000002 fffffffffffffffe 0000000000000007 0000000000000009";
  private static final String NO_SPACE =
      "0a 0000000000000011 0000000000000002 fffffffffffffffe 0000000000000008 0000000000000009"
          + "0000000000000200 0000000000000100";

  @Test
  void key_golden() {
    assertThat(OutcomesCodec.key(0x0102030405060708L)).isEqualTo(Hex.bytes("4f 0102030405060708"));
    assertThat(OutcomesCodec.index(Hex.bytes("4f 0102030405060708")))
        .isEqualTo(0x0102030405060708L);
    assertThat(OutcomesCodec.lowest()).isEqualTo(Hex.bytes("4f"));
    assertThat(OutcomesCodec.end()).isEqualTo(Hex.bytes("50"));
  }

  @Test
  void encode_golden() {
    Outcomes record =
        new Outcomes(
            3,
            List.of(
                new RememberedOutcome(new Id(-2, 7), 16, 2, 9, Kind.CHANGED),
                new RememberedOutcome(new Id(-2, 8), 17, 2, 9, Kind.NO_SPACE, 512, 256)));

    assertThat(OutcomesCodec.encode(record)).isEqualTo(Hex.bytes(HEAD + CHANGED + NO_SPACE));
    assertThat(OutcomesCodec.decode(Hex.bytes(HEAD + CHANGED + NO_SPACE))).isEqualTo(record);
  }

  @Test
  void kinds_golden() {
    assertThat(Stream.of(Kind.values()).map(kind -> kind.code() + kind.name()))
        .containsExactly(
            "1CHANGED",
            "2UNCHANGED",
            "3REJECTED",
            "4KEY_NOT_FOUND",
            "5LEASE_NOT_FOUND",
            "6LEASE_EXISTS",
            "7COMPACTED",
            "8FUTURE_REVISION",
            "9RESPONSE_TOO_LARGE",
            "10NO_SPACE",
            "11CONDITION_FAILED");
  }

  @ParameterizedTest
  @EnumSource
  void decode_encoded_roundTrips(Kind kind) {
    long number = kind.hasNumbers() ? -5 : 0;
    RememberedOutcome outcome =
        new RememberedOutcome(
            new Id(Long.MIN_VALUE, Long.MAX_VALUE), 1, 2, 3, kind, number, number);
    Outcomes record = new Outcomes(0, List.of(outcome, outcome));

    assertThat(OutcomesCodec.decode(OutcomesCodec.encode(record))).isEqualTo(record);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "01 00000000000003",
        HEAD + "00",
        HEAD + CHANGED + "00",
        HEAD + "00" + CHANGED,
        HEAD + "0b" + CHANGED,
        HEAD + "ff" + CHANGED,
        HEAD + "0a 0000000000000011 0000000000000002 fffffffffffffffe 0000000000000008"
      })
  void decode_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> OutcomesCodec.decode(Hex.bytes(hex)))
        .isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_newerLayout_isRejected() {
    assertThatThrownBy(() -> OutcomesCodec.decode(Hex.bytes("02 0000000000000003")))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 2");
  }

  @Test
  void index_damagedKey_isCorrupt() {
    assertThatThrownBy(() -> OutcomesCodec.index(Hex.bytes("4f 01020304050607")))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> OutcomesCodec.index(Hex.bytes("4f 010203040506070809")))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> OutcomesCodec.index(Hex.bytes("73 0102030405060708")))
        .isInstanceOf(CorruptionException.class);
  }
}
