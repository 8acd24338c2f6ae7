package io.replistore.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MessageText;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageTextTest {
  @ParameterizedTest
  @CsvSource({
    "PT0S,0 s",
    "PT0.0005S,0.5 ms",
    "PT-0.25S,-250 ms",
    "PT7.5S,7.5 s",
    "PT90S,90 s",
    "PT5M,5 min",
    "P1D,24 h"
  })
  void duration_isExact(Duration duration, String text) {
    assertThat(MessageText.duration(duration)).isEqualTo(text);
  }

  @Test
  void quoted_endsNeitherTheLineNorTheField() {
    assertThat(MessageText.quoted("a\" b=\r\u2028")).isEqualTo("\"a\\\" b=\\u000d\\u2028\"");
    assertThat(MessageText.quoted("x".repeat(10_000))).hasSizeLessThan(400);
  }

  @Test
  void invalidDuration_keepsTheValueOfItsAccessor() {
    var failure = InvalidConfigException.ofDuration("ttl", Duration.ofSeconds(5), "is too short");

    assertThat(failure).hasMessage("ttl is too short: 5 s");
    assertThat(failure.value()).isEqualTo("PT5S");
  }
}
