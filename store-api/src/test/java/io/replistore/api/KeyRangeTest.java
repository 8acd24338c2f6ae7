package io.replistore.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidRangeException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyRangeTest {
  private static final long SEED = 2_718;
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");
  private static final Bytes FF = Bytes.of((byte) 0xff);

  @Test
  void prefix_endsBeforeTheNextPrefix_S3_4() {
    assertThat(KeyRange.prefix("ab").endExclusive()).isEqualTo(Bytes.utf8("ac"));
    assertThat(KeyRange.prefix(A.concat(FF)).endExclusive()).isEqualTo(B);
    assertThat(KeyRange.prefix(A.concat(FF).concat(FF)).endExclusive()).isEqualTo(B);
    assertThat(KeyRange.prefix(Bytes.of((byte) 0x7f)).endExclusive())
        .isEqualTo(Bytes.of((byte) 0x80));
  }

  @Test
  void prefix_all0xff_hasNoEnd_S3_4() {
    KeyRange range = KeyRange.prefix(FF.concat(FF));

    assertThat(range.endExclusive()).isNull();
    assertThat(range.contains(FF.concat(FF).concat(FF))).isTrue();
    assertThat(range.contains(FF)).isFalse();
  }

  @Test
  void prefix_empty_isAll_S3_4() {
    assertThat(KeyRange.prefix("")).isSameAs(KeyRange.all());
    assertThat(KeyRange.all().start()).isEqualTo(Bytes.of((byte) 0));
    assertThat(KeyRange.all().endExclusive()).isNull();
  }

  @Test
  void single_containsOnlyItsKey_S3_2() {
    KeyRange range = KeyRange.single("a");

    assertThat(range.isSingle()).isTrue();
    assertThat(range.contains(A)).isTrue();
    assertThat(range.contains(Bytes.utf8("a\0"))).isFalse();
    assertThat(range.contains(Bytes.utf8("`"))).isFalse();
    assertThat(range).isEqualTo(KeyRange.closedOpen(A, Bytes.utf8("a\0")));
    assertThat(KeyRange.prefix("a").isSingle()).isFalse();
    assertThat(KeyRange.closedOpen(A, Bytes.utf8("a\1")).isSingle()).isFalse();
    assertThat(KeyRange.atLeast(A).isSingle()).isFalse();
  }

  @Test
  void closedOpen_includesStartAndExcludesEnd_S3_2() {
    KeyRange range = KeyRange.closedOpen(A, B);

    assertThat(range.contains(A)).isTrue();
    assertThat(range.contains(A.concat(FF))).isTrue();
    assertThat(range.contains(B)).isFalse();
  }

  @Test
  void closedOpen_endNotAboveStart_isRejected() {
    assertThatThrownBy(() -> KeyRange.closedOpen(A, A)).isInstanceOf(InvalidRangeException.class);
    assertThatThrownBy(() -> KeyRange.closedOpen(B, A))
        .isInstanceOf(InvalidRangeException.class)
        .hasMessage("the range is inverted or empty: from b to a");
    assertThatThrownBy(() -> KeyRange.closedOpen(A, Bytes.empty()))
        .isInstanceOf(InvalidRangeException.class);
  }

  @Test
  void emptyKey_isRejected() {
    Bytes empty = Bytes.empty();
    assertThatThrownBy(() -> KeyRange.single("")).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> KeyRange.closedOpen(empty, A)).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> KeyRange.atLeast(empty)).isInstanceOf(EmptyKeyException.class);
  }

  @Test
  void none_containsNothing() {
    assertThat(KeyRange.none().isEmpty()).isTrue();
    assertThat(KeyRange.none().contains(Bytes.of((byte) 0))).isFalse();
    assertThat(KeyRange.none().intersects(KeyRange.all())).isFalse();
    assertThat(KeyRange.all().intersects(KeyRange.none())).isFalse();
    assertThat(KeyRange.none().isSingle()).isFalse();
    assertThat(KeyRange.all().isEmpty()).isFalse();
  }

  @Test
  void intersects_adjacentRanges_isFalse() {
    KeyRange low = KeyRange.closedOpen(A, B);

    assertThat(low.intersects(KeyRange.atLeast(B))).isFalse();
    assertThat(low.intersects(KeyRange.single("a\0"))).isTrue();
    assertThat(low.intersects(KeyRange.all())).isTrue();
    assertThat(KeyRange.atLeast(B).intersects(KeyRange.atLeast(A))).isTrue();
  }

  @Test
  void intersects_randomRanges_isSymmetricAndAgreesWithContains() {
    Random random = new Random(SEED);
    for (int i = 0; i < 5000; i++) {
      KeyRange one = randomRange(random);
      KeyRange other = randomRange(random);
      Bytes lowestInBoth = one.start().compareTo(other.start()) > 0 ? one.start() : other.start();

      boolean share = one.contains(lowestInBoth) && other.contains(lowestInBoth);

      assertThat(one.intersects(other)).as("seed %d, %s, %s", SEED, one, other).isEqualTo(share);
      assertThat(other.intersects(one)).isEqualTo(share);
    }
  }

  @Test
  void prefix_randomKeys_containsExactlyTheKeysWithThatPrefix() {
    Random random = new Random(SEED);
    for (int i = 0; i < 5000; i++) {
      Bytes prefix = randomKey(random);
      Bytes key = randomKey(random);

      assertThat(KeyRange.prefix(prefix).contains(key))
          .as("seed %d, %s in %s", SEED, key, prefix)
          .isEqualTo(key.startsWith(prefix));
    }
  }

  private static Bytes randomKey(Random random) {
    byte[] key = new byte[1 + random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextBoolean() ? random.nextInt(2) : 0xfe + random.nextInt(2));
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

  @Test
  void toString_reportsTheBounds() {
    assertThat(KeyRange.single("a")).hasToString("[a]");
    assertThat(KeyRange.closedOpen(A, B)).hasToString("[a, b)");
    assertThat(KeyRange.atLeast(A)).hasToString("[a, ...)");
  }

  @Test
  void equals_sameBounds() {
    assertThat(KeyRange.prefix("a"))
        .isEqualTo(KeyRange.closedOpen(A, B))
        .hasSameHashCodeAs(KeyRange.closedOpen(A, B))
        .isNotEqualTo(KeyRange.atLeast(A));
  }

  @Test
  void afterAndBefore_keepExactlyTheKeysOnThatSide() {
    Bytes zero = Bytes.of((byte) 0);
    List<Bytes> keys = List.of(zero, A, A.concat(zero), A.concat(FF), B, FF, FF.concat(zero));
    List<KeyRange> ranges =
        List.of(
            KeyRange.all(),
            KeyRange.none(),
            KeyRange.single(A),
            KeyRange.prefix(A),
            KeyRange.prefix(FF),
            KeyRange.atLeast(B),
            KeyRange.closedOpen(A, FF));

    for (KeyRange range : ranges) {
      for (Bytes bound : keys) {
        for (Bytes key : keys) {
          assertThat(range.after(bound).contains(key))
              .as("%s in %s after %s", key, range, bound)
              .isEqualTo(range.contains(key) && key.compareTo(bound) > 0);
          assertThat(range.before(bound).contains(key))
              .as("%s in %s before %s", key, range, bound)
              .isEqualTo(range.contains(key) && key.compareTo(bound) < 0);
        }
      }
    }
  }

  @Test
  void afterAndBefore_nothingLeft_returnNone() {
    assertThat(KeyRange.single(A).after(A)).isEqualTo(KeyRange.none());
    assertThat(KeyRange.single(A).before(A)).isEqualTo(KeyRange.none());
    assertThat(KeyRange.prefix(A).after(FF)).isEqualTo(KeyRange.none());
    assertThat(KeyRange.all().before(Bytes.empty())).isEqualTo(KeyRange.none());
  }
}
