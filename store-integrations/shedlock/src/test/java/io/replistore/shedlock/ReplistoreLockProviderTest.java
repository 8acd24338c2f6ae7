package io.replistore.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.Txn;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import net.javacrumbs.shedlock.test.support.FuzzTester;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ShedLock's provider contract, on a manual clock, so that a busy machine has no effect. */
class ReplistoreLockProviderTest extends AbstractExtensibleLockProviderIntegrationTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  @BeforeEach
  void setClock() {
    InstantSource source = () -> Instant.EPOCH.plusNanos(clock.nanos());
    ClockProvider.setClock(source.withZone(ZoneOffset.UTC));
  }

  @Override
  protected ExtensibleLockProvider getLockProvider() {
    return new ReplistoreLockProvider(store);
  }

  @Override
  protected void assertUnlocked(String lockName) {
    assertThat(store.kv().get("/shedlock/" + lockName).exists()).isFalse();
  }

  @Override
  protected void assertLocked(String lockName) {
    assertThat(store.kv().get("/shedlock/" + lockName).exists()).isTrue();
  }

  @Override
  protected void sleepFor(Duration duration) {
    clock.advance(duration);
  }

  /** Overridden because the inherited method sleeps in real time. */
  @Override
  protected void doTestTimeout(Duration atMost) {
    lock(LOCK_NAME1, atMost, Duration.ZERO);
    sleepFor(atMost.multipliedBy(2));
    assertUnlocked(LOCK_NAME1);
    lock(LOCK_NAME1, atMost, Duration.ZERO).unlock();
  }

  /** Overridden because the inherited method sleeps in real time. */
  @Override
  protected void doTestShouldLockAtLeastFor(int moreMillis) {
    lock(LOCK_NAME1, LOCK_AT_LEAST_FOR.multipliedBy(2), LOCK_AT_LEAST_FOR).unlock();
    assertThat(getLockProvider().lock(lockConfig(LOCK_NAME1))).isEmpty();
    sleepFor(LOCK_AT_LEAST_FOR.plusMillis(moreMillis));
    lock(LOCK_NAME1, Duration.ofMinutes(5), Duration.ZERO).unlock();
  }

  /** As inherited, but time advances only while no job runs, however slow the machine is. */
  @Override
  @Test
  public void fuzzTestShouldPass() throws ExecutionException, InterruptedException {
    new FuzzTester(new RestingLocks(getLockProvider(), clock)).doFuzzTest();
  }

  @Test
  void unlock_longBeforeTheLimit_leavesNoLease() {
    SimpleLock done = lock("job", Duration.ofHours(1), Duration.ZERO);
    done.unlock();
    assertThat(store.leases().list().leases()).isEmpty();

    SimpleLock rests = lock("job", Duration.ofHours(1), Duration.ofMinutes(1));
    rests.unlock();
    assertLocked("job");
    assertThat(store.leases().list().leases()).hasSize(1);
  }

  @Test
  void unlock_clockWasSetBack_holdsNoLongerThanLockAtLeastFor() {
    SimpleLock done = lock("done", Duration.ofHours(2), Duration.ZERO);
    SimpleLock rests = lock("rests", Duration.ofHours(2), Duration.ofMinutes(1));
    ClockProvider.setClock(Clock.fixed(Instant.EPOCH.minusSeconds(3600), ZoneOffset.UTC));

    done.unlock();
    assertUnlocked("done");
    rests.unlock();
    assertLocked("rests");
    sleepFor(Duration.ofMinutes(2));
    assertUnlocked("rests");
  }

  @Test
  void unlock_onlyTheStoresClockHasAdvanced_keepsTheRestOfLockAtLeastFor() {
    ClockProvider.setClock(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    SimpleLock over = lock("over", Duration.ofHours(2), Duration.ofMinutes(1));
    SimpleLock rests = lock("rests", Duration.ofHours(2), Duration.ofMinutes(3));
    sleepFor(Duration.ofMinutes(2));

    over.unlock();
    rests.unlock();

    assertUnlocked("over");
    sleepFor(Duration.ofSeconds(59));
    assertLocked("rests");
    sleepFor(Duration.ofSeconds(2));
    assertUnlocked("rests");
  }

  private SimpleLock lock(String name, Duration atMost, Duration atLeast) {
    return getLockProvider().lock(lockConfig(name, atMost, atLeast)).orElseThrow();
  }

  @AfterEach
  void close() {
    ClockProvider.setClock(Clock.systemUTC());
    store.close();
  }

  @Test
  void lock_outcomeIsUnknown_othersNeedNotWaitForExpiry() {
    assertThatThrownBy(
            () -> new ReplistoreLockProvider(losing(() -> true)).lock(lockConfig(LOCK_NAME1)))
        .isInstanceOf(IndeterminateException.class);

    await().untilAsserted(() -> assertUnlocked(LOCK_NAME1));
  }

  @Test
  void extend_outcomeIsUnknown_othersNeedNotWaitForExpiry() {
    extendedWithUnknownOutcome(Duration.ZERO).unlock();
    assertThat(store.leases().list().leases()).isEmpty();

    extendedWithUnknownOutcome(Duration.ofMinutes(1)).unlock();
    assertLocked(LOCK_NAME1);
    sleepFor(Duration.ofMinutes(2));
    assertUnlocked(LOCK_NAME1);
  }

  @Test
  void extend_outcomeIsUnknown_canBeRetried() {
    SimpleLock lock = extendedWithUnknownOutcome(Duration.ZERO);
    lock.extend(Duration.ofHours(1), Duration.ZERO).orElseThrow().unlock();
    assertUnlocked(LOCK_NAME1);
  }

  private SimpleLock extendedWithUnknownOutcome(Duration atLeast) {
    AtomicBoolean isLosing = new AtomicBoolean();
    SimpleLock lock =
        new ReplistoreLockProvider(losing(isLosing::get))
            .lock(lockConfig(LOCK_NAME1, Duration.ofHours(1), atLeast))
            .orElseThrow();
    isLosing.set(true);
    assertThatThrownBy(() -> lock.extend(Duration.ofHours(1), atLeast))
        .isInstanceOf(IndeterminateException.class);
    isLosing.set(false);
    return lock;
  }

  /** Wraps the store so that transaction responses are lost while {@code isLosing} is true. */
  private ReplicatedStore losing(BooleanSupplier isLosing) {
    return wrapped(
        ReplicatedStore.class,
        store,
        (method, response) ->
            method.equals("txn") && isLosing.getAsBoolean()
                ? wrapped(Txn.class, (Txn) response, this::lose)
                : response);
  }

  private Object lose(String method, Object response) {
    if (method.equals("commit")) {
      throw new IndeterminateException("the response was lost");
    }
    return wrapped(Txn.class, (Txn) response, this::lose);
  }

  /** Calls {@code target}, and applies {@code after} to its results. */
  private static <T> T wrapped(Class<T> type, T target, BiFunction<String, Object, Object> after) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, args) -> after.apply(method.getName(), method.invoke(target, args))));
  }
}
