package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FinalizeUpgradeFlagTest {
  private static Duration parse(String text) {
    Flags flags = Flags.of(List.of("--finalize-upgrade-after=" + text), Map.of());
    return new MemberOptions(flags).builder().build().finalizeUpgradeAfter();
  }

  @Test
  void flag_isADurationOrNever() {
    assertThat(parse("0")).isZero();
    assertThat(parse("1h30m")).hasMinutes(90);
    assertThat(parse("14d")).hasDays(14);
    assertThat(parse("never")).isEqualTo(ChronoUnit.FOREVER.getDuration());
  }

  @ParameterizedTest
  @ValueSource(strings = {"7", "-1h", "off"})
  void flag_otherValue_isRejected(String text) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("0, never, or a duration");
  }
}
