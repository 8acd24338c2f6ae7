package io.replistore.raft.internal.control.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepairHistoryTest {
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path root;

  private RepairHistory startAt(Duration wallClock) {
    ManualTicker ticker = new ManualTicker();
    ticker.advance(wallClock);
    RepairHistory history = new RepairHistory(root, ticker);
    history.load();
    return history;
  }

  @BeforeEach
  void repairThreeTimesWithRestarts() {
    for (int i = 0; i < 3; i++) {
      RepairHistory history = startAt(DAY.plusMinutes(10L * i));
      assertThat(history.isAtLimit()).isFalse();
      history.add();
    }
  }

  @Test
  void limit_outlastsRestarts_untilTheFirstRepairIsAnHourOld() {
    assertThat(startAt(DAY.plusMinutes(59)).isAtLimit()).isTrue();
    assertThat(startAt(DAY.plusMinutes(61)).isAtLimit()).isFalse();
  }

  @Test
  void clockIsSetBack_limitLastsOneHourFromThen() {
    assertThat(startAt(Duration.ZERO).isAtLimit()).isTrue();
    assertThat(startAt(Duration.ofMinutes(59)).isAtLimit()).isTrue();
    assertThat(startAt(Duration.ofMinutes(61)).isAtLimit()).isFalse();
  }

  @Test
  void fileIsDamaged_permitsRepairs() throws IOException {
    Files.write(root.resolve("REPAIRS"), new byte[] {-1, 0, '\n', '-', '9'});

    assertThat(startAt(DAY.plusMinutes(30)).isAtLimit()).isFalse();
  }
}
