package io.replistore.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The built-in codecs round-trip every value and reject invalid bytes. */
class CodecTest {
  private static final Random RANDOM = new Random(11);

  @Test
  void utf8_anyText_roundTrips() {
    for (String text : List.of("", "a", "ä", "€", "\ud83d\ude00", "\u0000", "\uffff")) {
      assertThat(Codec.utf8().decode(Codec.utf8().encode(text))).isEqualTo(text);
    }
    assertThat(Codec.utf8().encode("é")).isEqualTo(Bytes.of((byte) 0xc3, (byte) 0xa9));
  }

  @Test
  void utf8_unpairedSurrogate_isRejected() {
    assertThatThrownBy(() -> Codec.utf8().encode("\ud83d"))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void int64_golden() {
    assertThat(Codec.int64().encode(0L))
        .isEqualTo(Bytes.of(new byte[] {-128, 0, 0, 0, 0, 0, 0, 0}));
    assertThat(Codec.int64().encode(-1L))
        .isEqualTo(Bytes.of(new byte[] {0x7f, -1, -1, -1, -1, -1, -1, -1}));
    assertThat(Codec.int64().encode(258L))
        .isEqualTo(Bytes.of(new byte[] {-128, 0, 0, 0, 0, 0, 1, 2}));
  }

  @Test
  void int64_randomNumbers_roundTripAndKeepTheirOrder() {
    for (int i = 0; i < 1_000; i++) {
      long a = RANDOM.nextLong();
      long b = RANDOM.nextBoolean() ? RANDOM.nextLong() : a + RANDOM.nextInt(3) - 1;
      assertThat(Codec.int64().decode(Codec.int64().encode(a))).isEqualTo(a);
      assertThat(Integer.signum(Codec.int64().encode(a).compareTo(Codec.int64().encode(b))))
          .isEqualTo(Long.compare(a, b));
    }
  }

  @Test
  void decode_randomBytes_roundTripsOrRejects() {
    for (int i = 0; i < 5_000; i++) {
      byte[] random = new byte[RANDOM.nextInt(10)];
      RANDOM.nextBytes(random);
      Bytes bytes = Bytes.of(random);
      checkPair(Codec.utf8(), bytes);
      checkPair(Codec.int64(), bytes);
      checkPair(Codec.bytes(), bytes);
    }
  }

  private static <T> void checkPair(Codec<T> codec, Bytes bytes) {
    T value;
    try {
      value = codec.decode(bytes);
    } catch (InvalidArgumentException e) {
      return;
    }
    assertThat(codec.encode(value)).isEqualTo(bytes);
  }

  @Test
  void as_anotherType_usesTheSameBytes() {
    Codec<Instant> instants = Codec.int64().as(Instant::toEpochMilli, Instant::ofEpochMilli);
    Instant instant = Instant.ofEpochMilli(-77);

    assertThat(instants.encode(instant)).isEqualTo(Codec.int64().encode(-77L));
    assertThat(instants.decode(Codec.int64().encode(-77L))).isEqualTo(instant);
    Codec<Instant> texts = Codec.utf8().as(Instant::toString, Instant::parse);
    assertThatThrownBy(() -> texts.decode(Bytes.utf8("today")))
        .isInstanceOf(DateTimeParseException.class);
  }

  @Test
  void of_twoFunctions_encodesAndDecodesWithThem() {
    Codec<UUID> ids =
        Codec.of(id -> Bytes.utf8(id.toString()), bytes -> UUID.fromString(bytes.utf8()));
    UUID id = new UUID(1, 2);

    assertThat(ids.decode(ids.encode(id))).isEqualTo(id);
    assertThatThrownBy(() -> ids.encode(null)).isInstanceOf(NullPointerException.class);
  }
}
