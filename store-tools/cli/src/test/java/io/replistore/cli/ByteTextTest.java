package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class ByteTextTest {
  /** The second column is the first one as Java decodes it. */
  @ParameterizedTest
  @CsvSource({
    "/config/rate, /config/rate",
    "Grüße 東京 😀, Grüße 東京 😀",
    "a\\b, a\\\\b",
    "'a\tb\n\r', a\\tb\\n\\r",
    "'\u001b[31m', \\x1b[31m",
    "\u009b2J, \\xc2\\x9b2J",
    "\u202etxt.exe, \\xe2\\x80\\xaetxt.exe",
  })
  void of_text_escapesControlCharacters(String text, String shown) {
    assertThat(ByteText.of(Bytes.utf8(text))).isEqualTo(shown);
    assertThat(ByteText.parse(shown)).isEqualTo(Bytes.utf8(text));
  }

  @Test
  void of_invalidUtf8_escapesEachByte() {
    assertThat(ByteText.of(Bytes.of((byte) 0xff, (byte) 0, (byte) 'a', (byte) 0xc3)))
        .isEqualTo("\\xff\\x00a\\xc3");
  }

  @Test
  void parse_escapedText_givesTheSameBytes() {
    Random random = new Random(11);
    for (int i = 0; i < 2000; i++) {
      byte[] bytes = new byte[random.nextInt(12)];
      random.nextBytes(bytes);
      String shown = ByteText.of(Bytes.of(bytes));
      assertThat(ByteText.parse(shown)).isEqualTo(Bytes.of(bytes));
      assertThat(shown).doesNotContain("\n", "\t", "\u001b");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\\", "\\q", "\\x", "\\x1", "\\xg0"})
  void parse_invalidEscape_isRejected(String text) {
    assertThatThrownBy(() -> ByteText.parse(text)).isInstanceOf(TypeConversionException.class);
  }
}
