package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.LogLines;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UnverifiedAlarmTest {
  private final ManualTicker clock = new ManualTicker();
  private final LogLines log = new LogLines();
  private UnverifiedAlarm alarm = withInterval(Duration.ofHours(1));

  private UnverifiedAlarm withInterval(Duration interval) {
    return new UnverifiedAlarm(log, clock, "orders", MemberId.of("a"), interval);
  }

  private void pass(int minutes) {
    pass(minutes, /* isExpected= */ true, /* hasLeader= */ true);
  }

  private void pass(int minutes, boolean isExpected, boolean hasLeader) {
    for (int i = 0; i < minutes; i++) {
      clock.advance(Duration.ofMinutes(1));
      alarm.observe(isExpected, hasLeader);
    }
  }

  private void assertSilent() {
    assertThat(alarm.isRaised()).isFalse();
    assertThat(log.take()).isEmpty();
  }

  @Test
  void threeIntervalsUnverified_warnsHourly_untilVerified() {
    alarm.onMissed("left out");
    pass(179);
    assertSilent();

    pass(1);
    assertThat(alarm.isRaised()).isTrue();
    assertThat(log.take())
        .singleElement()
        .asString()
        .contains("WARN", "data is not verified", "member=a minutes=180 reason=left out");
    pass(59);
    assertThat(log.take()).isEmpty();
    pass(1);
    assertThat(log.take()).singleElement().asString().contains("minutes=240");

    alarm.onVerified();
    assertThat(log.take()).singleElement().asString().contains("verified again");
    pass(179);
    assertSilent();
  }

  @Test
  void timeWithoutLeader_neitherCountsNorResets() {
    pass(170);
    pass(600, /* isExpected= */ true, /* hasLeader= */ false);
    pass(9);
    assertSilent();

    pass(1);
    assertThat(alarm.isRaised()).isTrue();
  }

  @Test
  void noCheckExpected_isSilent_andCountsFromZeroAfterwards() {
    pass(600, /* isExpected= */ false, /* hasLeader= */ true);
    pass(179);
    assertSilent();

    pass(1);
    assertThat(alarm.isRaised()).isTrue();
    pass(1, /* isExpected= */ false, /* hasLeader= */ true);
    assertThat(alarm.isRaised()).isFalse();
  }

  @Test
  void shortInterval_waitsFiveMinutes() {
    alarm = withInterval(Duration.ofMillis(100));
    pass(4);
    assertSilent();

    pass(1);
    assertThat(alarm.isRaised()).isTrue();
  }
}
