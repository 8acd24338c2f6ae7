package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.lease.Lease;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state of a store restored from a backup. */
class RestoreTest {
  private static final long JUMP = 1L << 44;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path directory;
  private final List<ReplicatedStore> opened = new ArrayList<>();
  private ReplicatedStore store;
  private int backups;

  @BeforeEach
  void open() {
    store = opened(InMemoryStore.create());
  }

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
  }

  private ReplicatedStore opened(ReplicatedStore one) {
    opened.add(one);
    return one;
  }

  private Backup backup(ReplicatedStore of) {
    Path file = directory.resolve("backup" + backups++);
    of.maintenance().backup(file);
    return Backup.open(file);
  }

  private ReplicatedStore restored(UnaryOperator<RestoreOptions> options) {
    return opened(InMemoryStore.restore(backup(store), options, o -> o));
  }

  private static List<KeyValue> entries(ReplicatedStore store) {
    try (Stream<KeyValue> entries = store.kv().stream(KeyRange.all())) {
      return entries.toList();
    }
  }

  @Test
  void restored_hasTheSameKeysAndLaterRevisions_S10_4() {
    for (int i = 0; i < 50; i++) {
      store.kv().put("k" + i % 20, "v" + i);
    }
    store.kv().delete("k7");

    ReplicatedStore restored = restored(o -> o);

    assertThat(entries(restored)).isEqualTo(entries(store)).hasSize(19);
    assertThat(restored.status().revision()).isEqualTo(Revision.of(JUMP));
    assertThat(restored.kv().put("k1", "new").revision()).isEqualTo(Revision.of(JUMP + 1));
    assertThat(restored.kv().get("k1").keyValue().version()).isEqualTo(4);
    assertThat(restored.kv().get("k1", o -> o.atRevision(Revision.of(JUMP))).utf8())
        .isEqualTo("v41");
    restored.kv().compact(Revision.of(JUMP + 1));
    assertThat(entries(restored)).hasSize(19);
  }

  @Test
  void restored_resumedWatch_isNotifiedToReadAgain() {
    Revision seen = store.kv().put("a", "1").revision();
    ReplicatedStore restored = restored(o -> o);

    List<WatchSignal> signals = new ArrayList<>();
    try (ReplicatedStore quiet =
        InMemoryStore.restore(backup(store), o -> o, o -> o.ticker(new ManualTicker()))) {
      quiet.watch().watch(KeyRange.all(), o -> o.from(seen.next()), signals::add);
    }

    assertThat(signals.get(0)).isInstanceOf(WatchSignal.Compacted.class);
    assertThat(restored.status().compactRevision()).contains(Revision.of(JUMP));
  }

  @Test
  void restored_lease_restartsItsTtl_S10_5() {
    ManualTicker clock = new ManualTicker();
    ReplicatedStore timed = opened(InMemoryStore.create(o -> o.ticker(clock)));
    Lease lease = timed.leases().grant(Duration.ofSeconds(10));
    Lease unused = timed.leases().grant(Duration.ofSeconds(10));
    timed.kv().put("live", "up", o -> o.lease(lease.id()));
    clock.advance(Duration.ofSeconds(9));
    Backup backup = backup(timed);

    ManualTicker later = new ManualTicker();
    ReplicatedStore restored = opened(InMemoryStore.restore(backup, o -> o, o -> o.ticker(later)));

    assertThat(restored.leases().list().leases()).containsExactly(lease.id());
    assertThat(unused.id()).isNotEqualTo(lease.id());
    later.advance(Duration.ofMillis(9_900));
    assertThat(restored.kv().get("live").exists()).isTrue();
    later.advance(Duration.ofMillis(200));
    assertThat(restored.kv().get("live").exists()).isFalse();
    assertThat(restored.status().liveBytes()).isLessThan(1_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restored_dropsSessionBoundState_S10_6(boolean inNamespace) {
    UnaryOperator<ReplicatedStore> part = s -> inNamespace ? s.namespace("/team/") : s;
    Coordination held = part.apply(store).coordination();
    HeldLock lock = held.lock("l").lock(TIMEOUT);
    held.readWriteLock("rw").readLock().lock(TIMEOUT);
    held.semaphore("s", 2).acquire(TIMEOUT);
    held.election("e").join("me", new Silent());
    held.queue("q").add("first");
    held.queue("q").add("second");
    assertThat(held.queue("q").consumer().take(TIMEOUT)).isPresent();
    held.counter("c").addAndGet(5);
    held.registry("r").register(ServiceInstance.of("web", "host:80"));
    Future<Boolean> entering =
        ForkJoinPool.commonPool().submit(() -> held.doubleBarrier("b", 2).enter(TIMEOUT));
    await().until(() -> hasKeys("/coordination/double-barrier/", part.apply(store)));
    await().until(() -> hasKeys("/coordination/registry/", part.apply(store)));

    ReplicatedStore restored = restored(o -> o);

    assertThat(restored.leases().list().leases()).isEmpty();
    Coordination free = part.apply(restored).coordination();
    try (HeldLock next = free.lock("l").tryLock().orElseThrow()) {
      assertThat(next.token()).isGreaterThan(lock.token());
    }
    assertThat(free.queue("q").consumer().poll().orElseThrow().utf8()).isEqualTo("first");
    assertThat(free.counter("c").get().value()).isEqualTo(5);

    ReplicatedStore everything = restored(o -> o.everything());
    assertThat(entries(everything)).isEqualTo(entries(store));
    assertThat(part.apply(everything).coordination().lock("l").tryLock()).isEmpty();
    assertThat(entering).isNotDone();
  }

  private static boolean hasKeys(String prefix, ReplicatedStore store) {
    return store.kv().range(KeyRange.prefix(prefix)).count() > 0;
  }

  @Test
  void restored_atRevision_matchesTheStoreAtThatRevision() {
    store.kv().put("a", "1");
    store.kv().put("b", "1");
    Revision then = store.status().revision();
    List<KeyValue> entries = entries(store);
    store.kv().delete("a");
    store.kv().put("b", "2");

    ReplicatedStore restored = restored(o -> o.atRevision(then));

    assertThat(entries(restored)).isEqualTo(entries);
    assertThatThrownBy(() -> restored(o -> o.atRevision(Revision.of(100))))
        .isInstanceOf(FutureRevisionException.class);
  }

  @Test
  void restored_again_continuesAtAHigherRevision() {
    store.kv().put("a", "1");
    ReplicatedStore second = restored(o -> o);
    ReplicatedStore third = opened(InMemoryStore.restore(backup(second)));
    Revision used = third.kv().put("a", "2").revision();
    ReplicatedStore fourth = restored(o -> o.beyond(used));

    assertThat(second.status().revision()).isEqualTo(Revision.of(JUMP));
    assertThat(third.status().revision()).isEqualTo(Revision.of(2 * JUMP + 1));
    assertThat(fourth.status().revision()).isEqualTo(Revision.of(3 * JUMP));
  }

  @Test
  void restore_withTooSmallLimits_namesTheLimit() {
    store.kv().put("key", "x".repeat(1000));
    store.kv().put("other", "x".repeat(1000));
    store.leases().grant(Duration.ofHours(1));
    Backup backup = backup(store);

    assertRejected(backup, limits().keyBytesMax(2), "keyBytesMax", 3);
    assertRejected(backup, limits().valueBytesMax(999), "valueBytesMax", 1000);
    assertRejected(backup, limits().leaseTtlMax(Duration.ofMinutes(1)), "leaseTtlMax", 3_600_000);
    assertRejected(backup, limits().quotaBytes(1000), "quotaBytes", backup.header().liveBytes());
  }

  private static StoreLimits.Builder limits() {
    return InMemoryOptions.DEFAULT.limits().toBuilder();
  }

  private static void assertRejected(
      Backup backup, StoreLimits.Builder limits, String limit, long actual) {
    assertThatThrownBy(() -> InMemoryStore.restore(backup, o -> o, o -> o.limits(limits.build())))
        .isInstanceOfSatisfying(
            LimitExceededException.class,
            e -> {
              assertThat(e.limit()).isEqualTo(limit);
              assertThat(e.actual()).isEqualTo(actual);
            });
  }

  private static final class Silent implements CandidateListener {
    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onRevoked(LossReason reason) {}
  }
}
