package io.replistore.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import java.nio.ByteBuffer;
import java.nio.ReadOnlyBufferException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BytesTest {
  private static final long SEED = 3_141;

  private static Bytes bytes(int... values) {
    byte[] array = new byte[values.length];
    for (int i = 0; i < values.length; i++) {
      array[i] = (byte) values[i];
    }
    return Bytes.of(array);
  }

  @Test
  void order_isUnsigned_andPrefixSortsFirst_S3_5() {
    List<Bytes> ordered =
        List.of(
            Bytes.empty(),
            bytes(0),
            bytes(0, 0),
            bytes(0, 0xff),
            bytes(1),
            bytes(0x7f),
            bytes(0x80),
            bytes(0xff),
            bytes(0xff, 0));
    List<Bytes> sorted = new ArrayList<>(ordered);
    Collections.shuffle(sorted, new Random(SEED));

    sorted.sort(null);

    assertThat(sorted).isEqualTo(ordered);
  }

  @Test
  void of_array_copiesOnInputAndOutput() {
    byte[] array = {1, 2};
    Bytes bytes = Bytes.of(array);
    array[0] = 9;
    bytes.toByteArray()[1] = 9;

    assertThat(bytes).isEqualTo(bytes(1, 2));
  }

  @Test
  void copyOf_buffer_copiesRemainingBytesAndKeepsPosition() {
    ByteBuffer buffer = ByteBuffer.wrap(new byte[] {1, 2, 3, 4}, 1, 2);

    assertThat(Bytes.copyOf(buffer)).isEqualTo(bytes(2, 3));
    assertThat(buffer.remaining()).isEqualTo(2);
    assertThat(Bytes.copyOf(ByteBuffer.allocate(0))).isSameAs(Bytes.empty());
  }

  @Test
  void asReadOnlyBuffer_cannotBeWritten() {
    ByteBuffer buffer = bytes(1).asReadOnlyBuffer();

    assertThat(buffer.get(0)).isEqualTo((byte) 1);
    assertThatThrownBy(() -> buffer.put(0, (byte) 2)).isInstanceOf(ReadOnlyBufferException.class);
  }

  @Test
  void slice_withinBounds_returnsSubsequence() {
    Bytes bytes = bytes(1, 2, 3);

    assertThat(bytes.slice(0, 3)).isEqualTo(bytes);
    assertThat(bytes.slice(1, 2)).isEqualTo(bytes(2));
    assertThat(bytes.slice(3, 3)).isEqualTo(Bytes.empty());
    assertThatThrownBy(() -> bytes.slice(2, 1)).isInstanceOf(IndexOutOfBoundsException.class);
    assertThatThrownBy(() -> bytes.slice(0, 4)).isInstanceOf(IndexOutOfBoundsException.class);
    assertThatThrownBy(() -> bytes.slice(-1, 1)).isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void at_outOfBounds_isRejected() {
    assertThat(bytes(7).at(0)).isEqualTo((byte) 7);
    assertThatThrownBy(() -> bytes(7).at(1)).isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void concat_andStartsWith_agree() {
    Bytes joined = bytes(1, 2).concat(bytes(3));

    assertThat(joined).isEqualTo(bytes(1, 2, 3));
    assertThat(joined.startsWith(bytes(1, 2))).isTrue();
    assertThat(joined.startsWith(Bytes.empty())).isTrue();
    assertThat(joined.startsWith(joined)).isTrue();
    assertThat(joined.startsWith(bytes(2))).isFalse();
    assertThat(bytes(1).startsWith(joined)).isFalse();
  }

  @Test
  void utf8_roundTrip_andMalformed() {
    assertThat(Bytes.utf8("grün").utf8()).isEqualTo("grün");
    assertThat(Bytes.utf8("ü")).isEqualTo(bytes(0xc3, 0xbc));
    assertThat(bytes(0xff).utf8()).isEqualTo("\ufffd");
    assertThat(Bytes.utf8("")).isSameAs(Bytes.empty());
  }

  @Test
  void utf8_unpairedSurrogate_isRejectedWithItsIndex() {
    String pair = "\ud83d\ude00";
    assertThat(Bytes.utf8("a?" + pair)).isEqualTo(bytes('a', '?', 0xf0, 0x9f, 0x98, 0x80));
    for (String half : List.of("\ud83d", "\ude00", "\ud83dx", "\ude00\ud83d")) {
      assertThatThrownBy(() -> Bytes.utf8(pair + "/" + half))
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessageContaining("index 3");
      assertThatThrownBy(() -> Codec.utf8().encode(pair + "/" + half))
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessageContaining("index 3");
    }
    assertThatThrownBy(() -> KeyRange.single("a\ud83d"))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessage("text must have no half of a surrogate pair: U+D83D at index 1");
  }

  @Test
  void equals_sameBytes_hasTheSameHash() {
    assertThat(bytes(1, 2)).isEqualTo(bytes(1, 2)).hasSameHashCodeAs(bytes(1, 2));
    assertThat(bytes(1, 2)).isNotEqualTo(bytes(2, 1));
    assertThat(bytes(1)).isNotEqualTo("\u0001");
  }

  @Test
  void toString_usesTextOrHex_andTruncatesLongValues() {
    assertThat(Bytes.utf8("/a b")).hasToString("/a b");
    assertThat(bytes('a', 0, 0xff)).hasToString("0x6100ff");
    assertThat(Bytes.utf8("ü")).hasToString("0xc3bc");
    assertThat(Bytes.empty()).hasToString("");
    assertThat(Bytes.utf8("x".repeat(64))).hasToString("x".repeat(64));
    assertThat(Bytes.utf8("x".repeat(65))).hasToString("x".repeat(64) + "...(65 bytes)");
  }

  @Test
  void unsafeBytes_wrap_sharesTheArray() {
    byte[] array = {1};

    assertThat(UnsafeBytes.array(UnsafeBytes.wrap(array))).isSameAs(array);
    assertThat(UnsafeBytes.wrap(new byte[0])).isSameAs(Bytes.empty());
  }
}
