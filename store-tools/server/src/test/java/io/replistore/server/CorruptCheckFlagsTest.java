package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorruptCheckFlagsTest {
  private static Duration interval(String arguments) {
    Flags flags = Flags.of(List.of(arguments.split(" ")), Map.of());
    assertThat(KnownFlags.ignored(flags)).isEmpty();
    return new MemberOptions(flags).builder().build().corruptionCheckInterval();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PT1H  | --name=default
          PT5M  | --corrupt-check-time=5m
          PT4H  | --experimental-corrupt-check-time=4h
          PT1M  | --corrupt-check-time=60000000000
          PT2M  | --corrupt-check-time=5m --compact-hash-check-time=2m
          PT2M  | --corrupt-check-time=0 --experimental-compact-hash-check-time=2m
          PT0S  | --corrupt-check-time=0s
          PT0S  | --corrupt-check-time=0 --feature-gates=InitialCorruptCheck=false,Other=true
          PT1H  | --corrupt-check-time=0 --feature-gates=Other=true,CompactHashCheck=true
          PT1H  | --corrupt-check-time=0 --experimental-initial-corrupt-check
          PT1H  | --experimental-compact-hash-check-enabled=false
          """)
  void interval_followsTheTable(Duration expected, String arguments) {
    assertThat(interval(arguments)).isEqualTo(expected);
  }

  @Test
  void interval_withoutUnit_isRejected() {
    assertThatThrownBy(() -> interval("--experimental-corrupt-check-time=60"))
        .isInstanceOf(UsageException.class)
        .hasMessage(
            "--experimental-corrupt-check-time must be 0, or from 100ms to 720h, but is \"60\"");
  }
}
