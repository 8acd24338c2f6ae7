package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryCodecTest {
  private static final long SEED = 77_001;
  private static final String FIELDS =
      "00000001 0000000000000003 0000000000000002 0000000000000007 00000005";

  private record Version(Bytes key, long mod) {}

  @Test
  void key_golden() {
    assertThat(HistoryCodec.key(Bytes.utf8("ab"), 5))
        .isEqualTo(Hex.bytes("48 6162 0001 fffffffffffffffa"));
  }

  @Test
  void key_zeroBytes_areEscaped() {
    assertThat(HistoryCodec.key(Bytes.of((byte) 0, (byte) 0xff, (byte) 0), 0))
        .isEqualTo(Hex.bytes("48 00ff ff 00ff 0001 ffffffffffffffff"));
  }

  @Test
  void bounds_golden() {
    assertThat(HistoryCodec.lowest()).isEqualTo(Hex.bytes("48"));
    assertThat(HistoryCodec.start(Bytes.of((byte) 0))).isEqualTo(Hex.bytes("48 00ff"));
    assertThat(HistoryCodec.end(Bytes.utf8("b"))).isEqualTo(Hex.bytes("48 62"));
    assertThat(HistoryCodec.end(null)).isEqualTo(Hex.bytes("49"));
    assertThat(HistoryCodec.after(Bytes.utf8("a"))).isEqualTo(Hex.bytes("48 61 0002"));
  }

  @Test
  void value_golden() {
    assertThat(HistoryCodec.encodePut(1, 3, 2, 7, 5)).isEqualTo(Hex.bytes("01 50" + FIELDS));
    assertThat(HistoryCodec.encodeTombstone(1))
        .isEqualTo(
            Hex.bytes(
                "01 44 00000001 0000000000000000 0000000000000000 0000000000000000 00000000"));
  }

  @Test
  void decode_put_roundTrips() {
    byte[] value = Hex.bytes("01 50" + FIELDS);

    assertThat(HistoryCodec.isTombstone(value)).isFalse();
    assertThat(HistoryCodec.decode(value, 9)).isEqualTo(new IndexEntry(3, 9, 1, 2, 7, 5, null));
    assertThat(HistoryCodec.isTombstone(HistoryCodec.encodeTombstone(0))).isTrue();
  }

  @Test
  void order_sameKey_newestFirst() {
    Random random = new Random(SEED);
    for (int i = 0; i < 500; i++) {
      Bytes key = randomKey(random);
      long mod = random.nextLong() >>> 1;
      long other = random.nextLong() >>> (1 + random.nextInt(60));

      int order = Arrays.compareUnsigned(HistoryCodec.key(key, mod), HistoryCodec.key(key, other));

      assertThat(Integer.signum(order))
          .as("seed %d, step %d", SEED, i)
          .isEqualTo(Long.compare(other, mod));
    }
  }

  @Test
  void order_manyKeysAndVersions_isByKeyThenNewestFirst() {
    Random random = new Random(SEED);
    List<Version> versions = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      versions.add(new Version(randomKey(random), random.nextInt(1000)));
    }
    List<Version> expected = new ArrayList<>(versions);
    expected.sort(
        Comparator.comparing(Version::key)
            .thenComparing(Comparator.comparingLong(Version::mod).reversed()));

    List<byte[]> encoded = new ArrayList<>();
    versions.forEach(version -> encoded.add(HistoryCodec.key(version.key(), version.mod())));
    encoded.sort(Arrays::compareUnsigned);

    assertThat(encoded.stream().map(HistoryCodecTest::decode).toList())
        .as("seed %d", SEED)
        .isEqualTo(expected);
  }

  private static Version decode(byte[] encoded) {
    return new Version(HistoryCodec.decodeKey(encoded), HistoryCodec.mod(encoded));
  }

  @Test
  void bounds_ofRandomRanges_containExactlyTheKeysOfTheRange() {
    Random random = new Random(SEED);
    for (int i = 0; i < 2000; i++) {
      KeyRange range = randomRange(random);
      Bytes key = randomKey(random);
      byte[] version = HistoryCodec.key(key, random.nextLong() >>> 1);

      boolean inBounds =
          Arrays.compareUnsigned(version, HistoryCodec.start(range.start())) >= 0
              && Arrays.compareUnsigned(version, HistoryCodec.end(range.endExclusive())) < 0;

      assertThat(inBounds)
          .as("seed %d, step %d, %s in %s", SEED, i, key, range)
          .isEqualTo(range.contains(key));
    }
  }

  @Test
  void after_sortsBetweenTheVersionsOfAKeyAndTheNextKey() {
    Random random = new Random(SEED);
    for (int i = 0; i < 1000; i++) {
      Bytes key = randomKey(random);
      Bytes next = key.concat(Bytes.of((byte) 0));

      byte[] after = HistoryCodec.after(key);

      assertThat(Arrays.compareUnsigned(HistoryCodec.key(key, 0), after)).isNegative();
      assertThat(Arrays.compareUnsigned(after, HistoryCodec.key(next, Long.MAX_VALUE)))
          .as("seed %d, step %d", SEED, i)
          .isNegative();
    }
  }

  @Test
  void isSameKey_otherKeyWithTheSamePrefix_isFalse() {
    byte[] a = HistoryCodec.key(Bytes.utf8("a"), 7);

    assertThat(HistoryCodec.isSameKey(a, HistoryCodec.key(Bytes.utf8("a"), 3))).isTrue();
    assertThat(HistoryCodec.isSameKey(a, HistoryCodec.key(Bytes.utf8("b"), 7))).isFalse();
    assertThat(HistoryCodec.isSameKey(a, HistoryCodec.key(Bytes.utf8("a\0"), 7))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "48",
        "48 0001 fffffffffffffffa",
        "4c 61 0001 fffffffffffffffa",
        "48 61 0101 fffffffffffffffa",
        "48 61 0002 fffffffffffffffa",
        "48 6100 0001 fffffffffffffffa",
        "48 6100fe 0001 fffffffffffffffa",
      })
  void decodeKey_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> HistoryCodec.decodeKey(Hex.bytes(hex)))
        .isInstanceOf(CorruptionException.class);
  }

  @Test
  void mod_damaged_isCorrupt() {
    assertThatThrownBy(() -> HistoryCodec.mod(Hex.bytes("48 fffffffffffffffa")))
        .isInstanceOf(CorruptionException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "01", "01 50", "01 50" + FIELDS + "00", "01 58" + FIELDS})
  void isTombstone_damaged_isCorrupt(String hex) {
    assertThatThrownBy(() -> HistoryCodec.isTombstone(Hex.bytes(hex)))
        .isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_negativeLength_isCorrupt() {
    byte[] value = Hex.bytes("01 50" + FIELDS.replace("00000005", "ffffffff"));

    assertThatThrownBy(() -> HistoryCodec.decode(value, 1)).isInstanceOf(CorruptionException.class);
  }

  @Test
  void decode_newerLayout_isRejected() {
    byte[] value = Hex.bytes("02 50" + FIELDS);

    assertThatThrownBy(() -> HistoryCodec.decode(value, 1))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 2");
  }

  /** Uses few distinct bytes, mostly those that need escaping, so that keys share prefixes. */
  private static Bytes randomKey(Random random) {
    byte[] alphabet = {0, 0, 1, 2, 'a', (byte) 0xfe, (byte) 0xff};
    byte[] key = new byte[1 + random.nextInt(5)];
    for (int i = 0; i < key.length; i++) {
      key[i] = alphabet[random.nextInt(alphabet.length)];
    }
    return Bytes.of(key);
  }

  private static KeyRange randomRange(Random random) {
    Bytes from = randomKey(random);
    Bytes to = randomKey(random);
    return switch (random.nextInt(4)) {
      case 0 -> KeyRange.single(from);
      case 1 -> KeyRange.prefix(from);
      case 2 -> KeyRange.atLeast(from);
      default -> from.compareTo(to) < 0 ? KeyRange.closedOpen(from, to) : KeyRange.none();
    };
  }
}
