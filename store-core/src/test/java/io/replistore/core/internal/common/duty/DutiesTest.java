package io.replistore.core.internal.common.duty;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.LogLines;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rule for duties, with one whose limit is 30 minutes. */
class DutiesTest {
  private static final int LIMIT = 1_800;
  private static final IOException FAILURE = new IOException("no space left");

  private final ManualTicker clock = new ManualTicker();
  private final LogLines log = new LogLines();
  private final Disk disk = new Disk();
  private Duties duties;
  private Duty duty;

  private static final class Disk {
    String saved = "";
    int writes;
    boolean isBroken;

    void save(String text) {
      if (isBroken) {
        throw new StorageException("cannot write", FAILURE);
      }
      saved = text;
      writes++;
    }
  }

  /** Like a crash, this saves nothing. */
  @BeforeEach
  void restart() {
    duties = new Duties("a", clock, disk.saved, disk::save, Runnable::run, log);
    duty = duties.get(DutyKind.AUTO_COMPACTION);
  }

  private void report(int seconds, Runnable report) {
    report.run();
    for (int i = 0; i < seconds; i++) {
      clock.advance(Duration.ofSeconds(1));
      report.run();
    }
  }

  private List<String> lines(String start) {
    return log.all().stream().filter(line -> line.startsWith(start)).toList();
  }

  @Test
  void failures_raiseTheAlarmAtTheLimit_untilASuccess() {
    duty.onSuccess();
    report(LIMIT - 1, () -> duty.onFailure(FAILURE));
    assertThat(duties.alarms()).isEmpty();
    report(1, duty::onDue);
    assertThat(duties.alarms().get(Alarm.DUTY_OVERDUE))
        .contains("not compacted", "30 min", "last success 1970-01-01T00:00:00Z", "no space left");
    duty.onSuccess();
    assertThat(duties.alarms()).isEmpty();
    assertThat(lines("INFO a duty is no longer overdue")).hasSize(1);
    restart();
    report(LIMIT - 1, duty::onDue);
    assertThat(duties.alarms()).isEmpty();
  }

  @Test
  void warnings_areThrottled() {
    report(7_199, () -> duty.onFailure(FAILURE));
    assertThat(lines("WARN a duty failed")).hasSize(12);
    assertThat(lines("WARN history is not compacted")).hasSize(2);
  }

  @Test
  void closingStore_isNoFailure() {
    duty.onFailure(new CompletionException(new StoreClosedException()));
    assertThat(log.all()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 15, 180, 1_000})
  void crashes_atMostDoubleTheLimit_andDowntimeDoesNotCount(int life) {
    int lived = 0;
    while (!duty.isOverdue() && lived <= 2 * LIMIT) {
      clock.advance(Duration.ofDays(30));
      restart();
      report(life, duty::onDue);
      lived += life;
    }
    assertThat(lived).isBetween(LIMIT, 2 * LIMIT);
    restart();
    duty.onPaused();
    assertThat(duty.isOverdue()).isTrue();
  }

  @Test
  void oneFailurePerLife_addsUp() {
    for (int life = 0; life <= 30; life++) {
      restart();
      clock.advance(Duration.ofMinutes(1));
      duty.onFailure(FAILURE);
    }
    assertThat(duty.isOverdue()).isTrue();
  }

  @Test
  void pause_neitherCountsNorResets() {
    report(LIMIT - 1, duty::onDue);
    report(LIMIT, duty::onPaused);
    assertThat(duty.isOverdue()).isFalse();
    report(1, duty::onDue);
    assertThat(duty.isOverdue()).isTrue();
    duty.onIdle();
    assertThat(duty.isOverdue()).isFalse();
  }

  @Test
  void suspendedProcess_isNotOverdue() {
    duty.onDue();
    clock.advance(Duration.ofDays(1));
    duty.onDue();
    assertThat(duty.isOverdue()).isFalse();
  }

  @Test
  void workThatIsAbandonedOrTurnedOff_raisesNoAlarm() {
    report(LIMIT, duty::onDue);
    clock.advance(Duration.ofSeconds(LIMIT + 1));
    assertThat(duty.isOverdue()).isFalse();
    restart();
    assertThat(duty.isOverdue()).isFalse();
  }

  @Test
  void successOfAnotherSubject_hidesNothing() {
    report(LIMIT, () -> duty.onFailure("topic a", FAILURE));
    restart();
    duty.onSuccess("topic b");
    duty.onFailure("topic a", FAILURE);
    assertThat(duty.isOverdue()).isTrue();
    duty.onSuccess("topic a");
    assertThat(duty.isOverdue()).isFalse();
  }

  @Test
  void healthyProcess_writesNothing() {
    for (int hour = 0; hour < 24; hour++) {
      report(3_600, duty::onIdle);
      report(300, duty::onDue);
      duty.onSuccess();
    }
    assertThat(disk.writes).isZero();
    assertThat(log.all()).isEmpty();
  }

  @Test
  void brokenDisk_stillRaisesTheAlarm() {
    disk.isBroken = true;
    report(LIMIT, duty::onDue);
    assertThat(duty.isOverdue()).isTrue();
    assertThat(lines("WARN cannot save the state of duties")).hasSize(1);
  }
}
