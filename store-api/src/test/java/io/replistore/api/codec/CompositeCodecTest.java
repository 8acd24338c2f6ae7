package io.replistore.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The stored form of composite keys, and what the codec rejects. */
class CompositeCodecTest {
  private record Key(String name, int number) {
    Key {
      if (name.equals("root")) {
        throw new IllegalStateException("reserved");
      }
    }
  }

  private record Wide(UUID id, long number) {}

  private record Timed(Instant at) {}

  private final Codec<Key> codec = Codec.composite(Key.class);

  @Test
  void encoding_golden() {
    Map.of(
            new Key("Ann Lee", 7), "Ann%20Lee#0000000000000000007#",
            new Key("", -1), "#-9223372036854775807#",
            new Key("\0\n!\"#$%&+/é", 0), "%00%0A%21%22%23%24%25&+/é#0000000000000000000#")
        .forEach((key, text) -> assertEncoding(codec, key, text));
    assertEncoding(
        Codec.composite(Wide.class),
        new Wide(new UUID(-1, 10), Long.MIN_VALUE),
        "ffffffff-ffff-ffff-0000-00000000000a#-0000000000000000000#");
  }

  private static <R> void assertEncoding(Codec<R> codec, R key, String text) {
    assertThat(codec.encode(key).utf8()).isEqualTo(text);
    assertThat(codec.decode(Bytes.utf8(text))).isEqualTo(key);
  }

  @Test
  void decode_bytesThatEncodeDoesNotProduce_areRejected() {
    String seven = "#0000000000000000007#";
    for (String text :
        List.of("", "a#", "a#7#", "a b" + seven, "%41" + seven, "%0a" + seven, "a" + seven + "b")) {
      assertThatThrownBy(() -> codec.decode(Bytes.utf8(text)))
          .isInstanceOf(InvalidArgumentException.class);
    }
    assertThatThrownBy(() -> codec.decode(Bytes.of((byte) 0xff).concat(Bytes.utf8(seven))))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> codec.decode(Bytes.utf8("a#0000000004294967303#")))
        .isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(() -> codec.decode(Bytes.utf8("root" + seven))).hasMessage("reserved");
  }

  @Test
  void wrongParts_areRejectedByName() {
    assertThatThrownBy(() -> Codec.composite(Timed.class))
        .hasMessage("Timed.at must have the type String, long, int or UUID: java.time.Instant");
    assertThatThrownBy(() -> codec.encodeLeading(List.of("a", "7")))
        .hasMessage("Key.number must have the type int: java.lang.String");
    assertThatThrownBy(() -> codec.encodeLeading(Arrays.asList(new Object[1])))
        .hasMessage("Key.name must have the type String: null");
    assertThatThrownBy(() -> codec.encodeLeading(List.of("a", 7, 8)))
        .hasMessage("leading parts must be at most 2: [a, 7, 8]");
    assertThatThrownBy(() -> codec.encode(new Key("\ud83d", 7))).hasMessageContaining("surrogate");
  }
}
