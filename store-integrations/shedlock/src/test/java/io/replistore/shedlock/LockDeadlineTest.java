package io.replistore.shedlock;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ShedLock's clock and the store's advance separately, as in an outage or a restore. */
class LockDeadlineTest {
  private static final String KEY = "/shedlock/job";
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private final ManualTicker storeClock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(storeClock).limits(StoreLimits.builder().quotaBytes(100_000).build()));

  private volatile Instant now = Instant.EPOCH;

  @BeforeEach
  void setClock() {
    InstantSource source = () -> now;
    ClockProvider.setClock(source.withZone(ZoneOffset.UTC));
  }

  @AfterEach
  void close() {
    ClockProvider.setClock(Clock.systemUTC());
    store.close();
  }

  private void setTime(Duration sinceStart) {
    now = Instant.EPOCH.plus(sinceStart);
  }

  private Optional<SimpleLock> lock(ReplicatedStore on, Duration atLeast) {
    return new ReplistoreLockProvider(on).lock(new LockConfiguration(now, "job", HOUR, atLeast));
  }

  private void assertLockedUntil(ReplicatedStore on, Duration deadline) {
    setTime(deadline.minusMillis(1));
    assertThat(lock(on, ZERO)).isEmpty();
    setTime(deadline);
    assertThat(lock(on, ZERO)).isPresent();
    assertThat(on.leases().list().leases()).hasSize(1);
  }

  @Test
  void lock_neverUnlocked_endsAfterLockAtMostFor() {
    assertThat(lock(store, MINUTE)).isPresent();
    assertLockedUntil(store, HOUR);
  }

  @Test
  void lock_configurationIsReused_countsFromTheCall() {
    LockConfiguration old = new LockConfiguration(now.minus(HOUR), "job", MINUTE, ZERO);
    assertThat(new ReplistoreLockProvider(store).lock(old)).isPresent();
    assertLockedUntil(store, MINUTE);
  }

  @Test
  void unlock_thenTheLeaderChanges_endsAfterLockAtLeastFor() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember first = cluster.leader();
      Duration atLeast = Duration.ofMinutes(14);
      lock(first.store(), atLeast).orElseThrow().unlock();
      await().until(() -> first.store().leases().list().leases().size() == 1);
      first.stop();

      assertLockedUntil(cluster.leaderOtherThan(first).store(), atLeast);
    }
  }

  @Test
  void extend_beforeTheDeadline_movesIt() {
    SimpleLock lock = lock(store, ZERO).orElseThrow();
    setTime(MINUTE);
    assertThat(lock.extend(HOUR, ZERO)).isPresent();
    assertLockedUntil(store, HOUR.plus(MINUTE));
  }

  @Test
  void unlock_afterATakeover_leavesTheNextHolderAlone() {
    takenOverByAFastClock().unlock();
    assertLockedUntil(store, HOUR.multipliedBy(2));
  }

  @Test
  void extend_afterATakeover_failsAndLeavesTheNextHolderAlone() {
    assertThat(takenOverByAFastClock().extend(HOUR, ZERO)).isEmpty();
    assertLockedUntil(store, HOUR.multipliedBy(2));
  }

  private SimpleLock takenOverByAFastClock() {
    SimpleLock former = lock(store, MINUTE).orElseThrow();
    assertLockedUntil(store, HOUR);
    setTime(ZERO);
    return former;
  }

  @Test
  void unlock_storeIsFull_releasesAfterLockAtLeastFor() {
    SimpleLock lock = lock(store, MINUTE).orElseThrow();
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 100_000; i++) {
                store.kv().put("/" + i, "x");
              }
            })
        .isInstanceOf(NoSpaceException.class);

    lock.unlock();

    assertThat(lock(store, ZERO)).isEmpty();
    setTime(MINUTE);
    await().until(() -> store.leases().list().leases().isEmpty());
    assertThat(store.kv().get(KEY).exists()).isFalse();
  }

  @Test
  void lock_keyWasCopiedWithoutItsLease_endsAtItsDeadline() {
    store.kv().put(KEY, "a until=1970-01-01T00:01:00Z");
    assertLockedUntil(store, MINUTE);
  }

  @Test
  void lock_keyHasNeitherDeadlineNorLease_staysLocked() {
    store.kv().put(KEY, "disabled");
    assertThat(lock(store, ZERO)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"a, 60000", "a rest=400ms, 400", "a until=noon, 60000"})
  void lock_takenByAnEarlierRelease_endsByTheAgeOfItsLease(String value, long millis) {
    LeaseId lease = store.leases().grant(MINUTE).id();
    store.kv().put(KEY, value, o -> o.lease(lease));
    setTime(HOUR);

    storeClock.advance(Duration.ofMillis(millis - 1));
    assertThat(lock(store, ZERO)).isEmpty();
    storeClock.advance(Duration.ofMillis(1));
    assertThat(lock(store, ZERO)).isPresent();
  }

  @Test
  void lockAndUnlock_writeTheLeaseAndTheSuffixThatEarlierReleasesRead() {
    String self = store.cluster().self().name();
    SimpleLock lock = lock(store, MINUTE).orElseThrow();
    assertStored(self + " until=1970-01-01T01:00:00Z", HOUR);
    lock.unlock();
    assertStored(self + " until=1970-01-01T00:01:00Z rest=60000ms", MINUTE);
  }

  private void assertStored(String value, Duration ttl) {
    var stored = store.kv().get(KEY).find().orElseThrow();
    assertThat(stored.value().utf8()).isEqualTo(value);
    assertThat(store.leases().timeToLive(stored.lease()).granted()).isEqualTo(ttl);
  }
}
