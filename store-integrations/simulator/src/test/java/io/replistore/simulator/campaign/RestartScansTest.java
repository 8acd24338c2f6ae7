package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.fault.DataFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How much the corruption check scans after restarts, and that it still finds damage. */
@Simulated(seeds = 1, minutesMax = 60)
@NeedsProcesses
class RestartScansTest {
  private static final int KEYS = 100;
  private static final Duration SHORT_INTERVAL = Duration.ofMinutes(2);

  /** Enough for the check after a restart, if scans take no time. */
  private static final Duration FIRST_CHECK = Duration.ofSeconds(20);

  private final AtomicLong scanned = new AtomicLong();
  private volatile long nanosPerEntry;
  private Simulation simulation;
  private SimulatedCluster cluster;

  enum WallClock {
    EXACT,
    SAME_TIME_AT_EACH_START,
    JUMPS_BACK,
    JUMPS_AHEAD
  }

  enum LostRecord {
    MISSING,
    DAMAGED,
    UNUSABLE
  }

  /** Opens a new cluster, and waits until it has had its first check. */
  private void open(Duration interval) {
    openUnchecked(interval);
    simulation.sleep(Duration.ofMinutes(2).plus(FIRST_CHECK));
  }

  private void openUnchecked(Duration interval) {
    simulation = Simulation.current();
    cluster =
        simulation.cluster(o ->
            o.config(c -> c.corruptionCheckInterval(interval))
                .application(store -> StoreInternals.onScannedEntry(store, this::onEntry)));
    SimulatedMember leader = cluster.leader();
    for (int i = 0; i < KEYS; i++) {
      leader.store().kv().put("/" + i, "1000");
    }
  }

  private void onEntry() {
    // The simulator's own health check hashes the data too, on another thread.
    if (Thread.currentThread().getName().contains("-background")) {
      scanned.incrementAndGet();
      LockSupport.parkNanos(nanosPerEntry);
    }
  }

  /** The entries that all members scan during rolling restarts and the next 3 minutes. */
  private long scannedBy(int rollingRestarts, Duration pause) {
    scanned.set(0);
    for (int i = 0; i < rollingRestarts; i++) {
      for (SimulatedMember member : cluster.members()) {
        member.stop();
        cluster.awaitHealthy();
        simulation.sleep(pause);
      }
    }
    simulation.sleep(Duration.ofMinutes(3));
    return scanned.get();
  }

  @Test
  void membersThatStartWithoutFiles_areFirstCheckedAfterTwoMinutes() {
    openUnchecked(Duration.ofHours(1));
    simulation.sleep(Duration.ofSeconds(100));
    assertThat(scanned).hasValue(0);

    simulation.sleep(Duration.ofSeconds(40));

    assertThat(scanned).hasValueGreaterThan(3 * KEYS);
  }

  /** The state was never flushed, so the member has only its log. */
  @Test
  void memberThatCrashesBeforeItsFirstCheck_isCheckedSoonAfterItsRestart() {
    openUnchecked(Duration.ofHours(1));
    SimulatedMember member = cluster.leader();
    member.kill();

    member.restart();
    simulation.sleep(FIRST_CHECK);

    assertThat(scanned).hasValueGreaterThan(3 * KEYS);
  }

  /** With 10 ms per entry, a scan takes longer than a process lives at the shorter pause. */
  @ParameterizedTest
  @CsvSource({"15, 0", "5, 10"})
  void tenRollingRestarts_scanAtMostTwiceAsMuchAsOne(int pauseSeconds, int millisPerEntry) {
    open(Duration.ofHours(1));
    nanosPerEntry = Duration.ofMillis(millisPerEntry).toNanos();
    Duration pause = Duration.ofSeconds(pauseSeconds);
    long byOne = scannedBy(1, pause);
    for (SimulatedMember member : cluster.members()) {
      new DataFiles(simulation, member).delete("staging/CHECK");
    }

    long byTen = scannedBy(10, pause);

    assertThat(byOne).isGreaterThan(3 * KEYS);
    assertThat(byTen).isBetween(3L * KEYS, 2 * byOne);
  }

  @ParameterizedTest
  @EnumSource
  void damageWhileStopped_isFound_althoughNoProcessLivesForAnInterval(WallClock clock) {
    open(SHORT_INTERVAL);
    SimulatedMember victim = damageAfterARestart();
    // A clock that stands still leaves only the duty's limit of 5 minutes, and crashes lose half.
    int livesMax = clock == WallClock.SAME_TIME_AT_EACH_START ? 35 : 7;

    restartUntilFound(victim, cluster.members(), FIRST_CHECK, livesMax, clock);
  }

  /** A scan takes 1 s without pauses, and a member normally waits for 10 s before it asks. */
  @Test
  void damageWhileStopped_isFound_althoughProcessesEndBeforeAThrottledScan() {
    open(SHORT_INTERVAL);
    SimulatedMember victim = damageAfterARestart();
    nanosPerEntry = Duration.ofMillis(3).toNanos();

    restartUntilFound(victim, cluster.members(), Duration.ofSeconds(8), 100, WallClock.EXACT);
  }

  @Test
  void damageWhileStopped_isFound_althoughOnlyThatMemberIsShortLived() {
    open(SHORT_INTERVAL);
    SimulatedMember victim = damageAfterARestart();
    nanosPerEntry = Duration.ofMillis(3).toNanos();

    restartUntilFound(victim, List.of(victim), Duration.ofSeconds(8), 150, WallClock.EXACT);
  }

  @ParameterizedTest
  @EnumSource
  void withoutItsRecord_aMemberIsCheckedAfterEachStart(LostRecord loss) throws IOException {
    open(Duration.ofHours(1));
    SimulatedMember victim = damageAfterARestart();
    Path record = victim.dataDirectory().resolve("staging/CHECK");
    String text = Files.readString(record);
    Files.delete(record);
    if (loss == LostRecord.DAMAGED) {
      Files.writeString(record, "0" + text);
    } else if (loss == LostRecord.UNUSABLE) {
      Files.createDirectories(record.resolve("obstacle"));
    }

    victim.restart();
    simulation.sleep(FIRST_CHECK);

    assertThat(hasFoundDamage(victim)).isTrue();
  }

  /** Returns a stopped member with a wrong value. All members were checked after a restart. */
  private SimulatedMember damageAfterARestart() {
    cluster.members().forEach(SimulatedMember::stop);
    cluster.awaitHealthy();
    simulation.sleep(FIRST_CHECK);
    SimulatedMember victim = cluster.leader();
    victim.stop();
    new DataFiles(simulation, victim).alterValue("/1");
    return victim;
  }

  /** Kills and restarts these members, so that they do not reach their periodic checks. */
  private void restartUntilFound(
      SimulatedMember victim,
      List<SimulatedMember> restarted,
      Duration life,
      int livesMax,
      WallClock clock) {
    for (int lives = 1; lives <= livesMax; lives++) {
      Duration skew =
          switch (clock) {
            case EXACT -> Duration.ZERO;
            case SAME_TIME_AT_EACH_START -> life.multipliedBy(1 - lives);
            case JUMPS_BACK -> Duration.ofDays(-lives);
            case JUMPS_AHEAD -> Duration.ofDays(lives);
          };
      for (SimulatedMember member : restarted) {
        member.kill();
        member.skewClock(skew);
        member.restart();
      }
      simulation.sleep(life);
      if (hasFoundDamage(victim)) {
        return;
      }
    }
    throw new AssertionError("the damage was not found in " + livesMax + " lives of " + life);
  }

  private static boolean hasFoundDamage(SimulatedMember member) {
    return member.call(() ->
        member.store().monitoring().repairs() > 0
            || member.store().status().alarms().contains(Alarm.CORRUPT));
  }
}
