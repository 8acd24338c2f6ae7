package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypedArgumentsTest {
  private static final String REPLACEMENT = Character.toString(0xFFFD);

  @TempDir Path directory;

  private List<String> restore(Charset jvm, Charset terminal, String value) throws IOException {
    Path file = directory.resolve("cmdline");
    Files.writeString(file, "java\0ctl\0put\0" + value + "\0\0", terminal);
    return new TypedArguments(jvm, file)
        .restore(List.of("put", new String(value.getBytes(terminal), jvm), ""));
  }

  @Test
  void utf8_isRestoredWithoutALocale() throws IOException {
    assertThat(restore(US_ASCII, UTF_8, "5 €")).containsExactly("put", "5 €", "");
    assertThat(restore(UTF_8, UTF_8, REPLACEMENT)).contains(REPLACEMENT);
    assertThat(restore(ISO_8859_1, ISO_8859_1, "é")).contains("é");
  }

  @Test
  void otherBytes_areRejected() {
    for (Charset jvm : List.of(US_ASCII, UTF_8)) {
      assertThatThrownBy(() -> restore(jvm, ISO_8859_1, "sécret"))
          .hasMessageContaining("argument 2 of ctl is not valid UTF-8")
          .hasMessageNotContaining("cret");
    }
  }

  @Test
  void withoutTheCommandLine_garbledTextIsRejected() {
    Path missing = directory.resolve("missing");
    assertThatThrownBy(() -> new TypedArguments(US_ASCII, missing).restore(List.of(REPLACEMENT)))
        .hasMessageContaining("LC_ALL=C.UTF-8");
    assertThat(new TypedArguments(UTF_8, missing).restore(List.of(REPLACEMENT))).hasSize(1);
  }
}
