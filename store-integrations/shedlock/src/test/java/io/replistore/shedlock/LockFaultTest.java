package io.replistore.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.Leases;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The provider under partitions, timeouts, pauses, interrupts and shutdown. */
class LockFaultTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Set<String> PARTITION = Set.of("txn", "grant", "revoke");

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  /** The names of the methods that fail without an effect. */
  private volatile Set<String> rejected = Set.of();

  /** The names of the methods that time out after they have taken effect. */
  private volatile Set<String> timingOut = Set.of();

  private final ReplistoreLockProvider provider =
      new ReplistoreLockProvider(
          Proxies.of(ReplicatedStore.class, store, (method, args) -> call(store, method, args)));

  private Object call(Object target, Method method, Object[] args) throws Throwable {
    if (method.getName().equals("leases")) {
      return Proxies.of(Leases.class, store.leases(), (m, a) -> call(store.leases(), m, a));
    }
    if (rejected.contains(method.getName())) {
      throw new NoLeaderException();
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new UnavailableException("interrupted"); // as a cluster member does
    }
    Object result = Proxies.call(target, method, args);
    if (timingOut.contains(method.getName())) {
      throw new IndeterminateException("timed out");
    }
    return result;
  }

  @BeforeEach
  void setClock() {
    InstantSource source = () -> Instant.EPOCH.plusNanos(clock.nanos());
    ClockProvider.setClock(source.withZone(ZoneOffset.UTC));
  }

  @AfterEach
  void close() {
    ClockProvider.setClock(Clock.systemUTC());
    store.close();
  }

  private Optional<SimpleLock> lock(Duration atLeast) {
    return provider.lock(new LockConfiguration(ClockProvider.now(), "job", HOUR, atLeast));
  }

  private boolean isLocked() {
    return store.kv().get("/shedlock/job").exists();
  }

  private int leases() {
    return store.leases().list().leases().size();
  }

  @Test
  void unlock_threadIsInterrupted_releasesAndKeepsTheFlag() {
    SimpleLock lock = lock(Duration.ZERO).orElseThrow();
    Thread.currentThread().interrupt();
    try {
      lock.unlock();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(isLocked()).isFalse();
  }

  @Test
  void unlock_partitioned_releasesAfterThePartitionAndKeepsLockAtLeastFor() {
    SimpleLock lock = lock(Duration.ofMinutes(1)).orElseThrow();
    rejected = PARTITION;
    lock.unlock();
    rejected = Set.of();

    provider.close();

    assertThat(isLocked()).isTrue();
    clock.advance(Duration.ofSeconds(61));
    assertThat(isLocked()).isFalse();
    assertThat(leases()).isZero();
  }

  @Test
  void unlock_pausedBeyondLockAtMostFor_leavesTheNextHolderAlone() {
    SimpleLock paused = lock(Duration.ZERO).orElseThrow();
    clock.advance(HOUR.plusSeconds(1));
    assertThat(lock(Duration.ZERO)).isPresent();

    paused.unlock();

    assertThat(isLocked()).isTrue();
  }

  @Test
  void close_jobIsRunning_waitsForItsUnlock() throws InterruptedException {
    SimpleLock lock = lock(Duration.ZERO).orElseThrow();
    Thread closing = new Thread(provider::close);
    closing.start();
    await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);

    lock.unlock();

    closing.join();
    assertThat(isLocked()).isFalse();
  }

  @Test
  void unlock_restIsBelowTheMinimumTtl_isFreeWhenTheRestIsOver() {
    lock(Duration.ofMillis(400)).orElseThrow().unlock();

    clock.advance(Duration.ofMillis(399));
    assertThat(lock(Duration.ZERO)).isEmpty();
    clock.advance(Duration.ofMillis(1));
    assertThat(lock(Duration.ZERO)).isPresent();
  }

  @Test
  void lock_grantsTimeOut_leavesNoLeases() {
    timingOut = Set.of("grant");
    for (int i = 0; i < 20; i++) {
      assertThatThrownBy(() -> lock(Duration.ZERO)).isInstanceOf(IndeterminateException.class);
    }
    await().until(() -> leases() == 0);
  }

  @Test
  void lock_putIsRejected_leavesNoLease() {
    rejected = Set.of("txn");
    assertThatThrownBy(() -> lock(Duration.ZERO)).isInstanceOf(NoLeaderException.class);
    await().until(() -> leases() == 0);
  }

  @Test
  void extend_repeatedly_keepsOneLease() {
    SimpleLock lock = lock(Duration.ZERO).orElseThrow();
    for (int i = 0; i < 5; i++) {
      lock = lock.extend(HOUR, Duration.ZERO).orElseThrow();
    }
    assertThat(isLocked()).isTrue();
    assertThat(leases()).isEqualTo(1);
  }
}
