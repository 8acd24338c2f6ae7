package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.notes.FakeNotes;
import io.replistore.raft.internal.common.notes.Note;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestartGapTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final ManualTicker ticker = new ManualTicker();
  private final FakeNotes notes = new FakeNotes();

  private RestartGap start(Duration interval) {
    return new RestartGap(notes, ticker, interval, Runnable::run);
  }

  @Test
  void verified_laterStartsWaitForTheRestOfTheInterval() {
    start(HOUR).onVerifiedAfterStart();

    ticker.advance(Duration.ofMinutes(20));
    assertThat(start(HOUR).leftAtStart()).hasMinutes(40);
    ticker.advance(Duration.ofMinutes(41));
    assertThat(start(HOUR).leftAtStart()).isZero();
  }

  @Test
  void scanWithoutResult_laterStartsWaitForHalfTheInterval() {
    start(HOUR).onScanAfterStart();

    assertThat(start(HOUR).leftAtStart()).hasMinutes(30);
  }

  @Test
  void intervalIsLowered_limitsTheGap() {
    start(HOUR).onVerifiedAfterStart();

    assertThat(start(Duration.ofMinutes(1)).leftAtStart()).hasMinutes(1);
  }

  @Test
  void cleared_leavesNoGap() {
    start(HOUR).onVerifiedAfterStart();

    start(HOUR).clear();

    assertThat(start(HOUR).leftAtStart()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x\n", "-1 3600000\n", "999999999999999999 3600000\n"})
  void missingMalformedOrInTheFuture_leavesNoGap(String text) {
    notes.write(Note.CHECK, text);

    assertThat(start(HOUR).leftAtStart()).isZero();
  }

  @Test
  void readOnlyStorage_isFoundByTheProbe() {
    start(HOUR).onVerifiedAfterStart();
    notes.isUnwritable = true;
    RestartGap gap = start(HOUR);

    gap.probe();

    assertThat(gap.isUnwritable()).isTrue();
  }
}
