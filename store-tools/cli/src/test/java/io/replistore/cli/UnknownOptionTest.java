package io.replistore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownOptionTest {
  @ParameterizedTest
  @ValueSource(strings = {"verify file --password sesame", "verify file --password=sesame"})
  void error_namesTheOption_butNotItsValue(String line) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    Replistore.run(output, output, line.split(" "));

    assertThat(output.toString(UTF_8))
        .contains("Unknown option: '--password'")
        .doesNotContain("sesame");
  }
}
