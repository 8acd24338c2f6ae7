package io.replistore.raft.internal.io.jraft.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdaptiveElectionTimeoutTest {
  private static final Duration ELECTION = Duration.ofMillis(400);
  private static final Duration HEARTBEAT = ELECTION.dividedBy(AdaptiveElectionTimeout.HEARTBEATS);

  private final ManualTicker ticker = new ManualTicker();
  private final AdaptiveElectionTimeout timeout = new AdaptiveElectionTimeout(ticker, ELECTION);

  private void responsesTake(Duration time, int count) {
    for (int i = 0; i < count; i++) {
      long sentAt = timeout.now();
      ticker.advance(time);
      timeout.onResponse(sentAt);
    }
  }

  private void heartbeatsArriveEvery(Duration time, int count) {
    for (int i = 0; i < count; i++) {
      ticker.advance(time);
      timeout.onHeartbeat(1);
    }
  }

  @Test
  void timeout_membersAreFast_isTheConfiguredOne() {
    responsesTake(Duration.ofMillis(5), 1_000);
    heartbeatsArriveEvery(HEARTBEAT.plusMillis(5), 1_000);

    assertThat(timeout.timeout()).isEqualTo(ELECTION);
  }

  @Test
  void timeout_responsesAreSlow_isAtLeastFiveTimesTheirLatency() {
    responsesTake(Duration.ofMillis(250), 100);

    assertThat(timeout.timeout()).isEqualTo(Duration.ofMillis(1_600));
  }

  @Test
  void timeout_heartbeatsAreRare_isLongerForTheFollowerToo() {
    heartbeatsArriveEvery(HEARTBEAT.plusMillis(250), 100);

    assertThat(timeout.timeout()).isEqualTo(Duration.ofMillis(1_600));
  }

  @Test
  void timeout_manyHeartbeatsBetweenLongSilences_isStillLonger() {
    for (int i = 0; i < 100; i++) {
      ticker.advance(HEARTBEAT.plusMillis(250));
      for (int j = 0; j < 30; j++) {
        timeout.onHeartbeat(1);
      }
    }

    assertThat(timeout.timeout()).isEqualTo(Duration.ofMillis(1_600));
  }

  @Test
  void timeout_manyResponsesAfterOneDelay_countsThemOnce() {
    long sentAt = timeout.now();
    ticker.advance(Duration.ofSeconds(1));
    for (int i = 0; i < 100; i++) {
      timeout.onResponse(sentAt);
    }

    assertThat(timeout.timeout()).isEqualTo(ELECTION);
  }

  @Test
  void timeout_onePauseOfASecond_staysBelowASecond() {
    responsesTake(Duration.ofMillis(1), 100);
    responsesTake(Duration.ofSeconds(1), 1);

    assertThat(timeout.timeout()).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void timeout_followerWasPartitionedOnce_isTheConfiguredOne() {
    heartbeatsArriveEvery(HEARTBEAT, 10);
    heartbeatsArriveEvery(Duration.ofSeconds(20), 1);
    heartbeatsArriveEvery(HEARTBEAT, 10);

    assertThat(timeout.timeout()).isEqualTo(ELECTION);
  }

  @Test
  void timeout_pausedFollowerWorksOffItsBacklog_isTheConfiguredOne() {
    long sentAt = timeout.now();
    ticker.advance(Duration.ofSeconds(20));
    for (int i = 0; i < 10; i++) {
      ticker.advance(HEARTBEAT.multipliedBy(3));
      timeout.onResponse(sentAt + i * HEARTBEAT.toNanos());
    }

    assertThat(timeout.timeout()).isEqualTo(ELECTION);
  }

  @Test
  void timeout_leaderChangesAfterALongTime_isNotCountedAsSilence() {
    heartbeatsArriveEvery(HEARTBEAT, 10);
    ticker.advance(Duration.ofMinutes(1));
    timeout.onHeartbeat(2);

    assertThat(timeout.timeout()).isEqualTo(ELECTION);
  }

  @Test
  void timeout_membersHang_hasALimit() {
    responsesTake(Duration.ofMinutes(1), 10);

    assertThat(timeout.timeout()).isEqualTo(ELECTION.multipliedBy(8));
  }

  @Test
  void timeout_membersAreFastAgain_isHalvedAfterEachQuietPeriod() {
    List<Duration> changes = new ArrayList<>();
    timeout.whenChanged(() -> changes.add(timeout.timeout()));
    responsesTake(Duration.ofMillis(250), 100);
    changes.clear();

    responsesTake(Duration.ofMillis(2), 2_000);
    assertThat(changes).isEmpty();
    responsesTake(Duration.ofMillis(2), 30_000);

    assertThat(changes).containsExactly(ELECTION.multipliedBy(2), ELECTION);
  }
}
