package io.replistore.core.internal.recipes.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigValues;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedValuesTest {
  private static ConfigValues typed(String text) {
    return stored(Bytes.utf8(text));
  }

  private static ConfigValues stored(Bytes value) {
    return ConfigContent.EMPTY.with(Map.of(Bytes.utf8("x"), Optional.of(value)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"200", " 200", "+200\t", "0200", "0xC8", "#c8", "\uFEFF200\r\n\r\n"})
  void integer(String text) {
    assertThat(typed(text).integer("x", 0)).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2,000", "2.5", "2 00", "1OO", "3000000000"})
  void otherInteger_isRejected(String text) {
    assertThatThrownBy(() -> typed(text).integer("x", 0))
        .hasMessageStartingWith("x cannot be read as a 32-bit integer");
  }

  @ParameterizedTest
  @CsvSource({
    "False,false",
    "' off ',false",
    "NO,false",
    "0,false",
    "TRUE,true",
    "on,true",
    "yes,true",
    "1,true"
  })
  void flag(String text, boolean value) {
    assertThat(typed(text).flag("x", !value)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "30s,PT30S",
    "' 5M',PT5M",
    "500ms,PT0.5S",
    "2h,PT2H",
    "1d,PT24H",
    "5us,PT0.000005S",
    "pt1.5s,PT1.5S",
    "0,PT0S"
  })
  void duration(String text, Duration value) {
    assertThat(typed(text).duration("x", Duration.ofDays(9))).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"30", "5min", "1.5s", "soon", "999999999999999999d"})
  void otherDuration_isRejected(String text) {
    assertThatThrownBy(() -> typed(text).duration("x", Duration.ZERO))
        .hasMessageContaining("a duration, such as 500ms, 30s");
  }

  @Test
  void ownParser_getsTheValueWithoutWhiteSpaceIfItNeedsThat() {
    assertThat(typed(" DAYS \n").parse("x", TimeUnit::valueOf, TimeUnit.HOURS))
        .isEqualTo(TimeUnit.DAYS);
    assertThat(typed("true ").parse("x", Boolean::valueOf, false)).isTrue();
    assertThat(typed(" a\n").text("x", "")).isEqualTo(" a\n");
  }

  @Test
  void textInAnotherEncoding_isRejected() {
    assertThatThrownBy(() -> stored(Bytes.of("zwölf".getBytes(ISO_8859_1))).text("x", ""))
        .hasMessageContaining("UTF-8");
  }
}
