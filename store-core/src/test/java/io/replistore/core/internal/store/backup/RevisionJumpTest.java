package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.lease.Lease;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreMeta.Jump;
import io.replistore.core.internal.store.mvcc.JumpTarget;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The revision jump when a member's data is reused for a new cluster. */
class RevisionJumpTest {
  private static final long JUMP = 1L << 44;

  private final ManualTicker clock = new ManualTicker();

  private ReplicatedStore open(OrderedStorage storage) {
    return LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(clock));
  }

  private static List<KeyValue> entries(ReplicatedStore store) {
    try (Stream<KeyValue> entries = store.kv().stream(KeyRange.all())) {
      return entries.toList();
    }
  }

  @Test
  void after_isTheNextMultiple() {
    assertThat(RevisionJump.after(1)).isEqualTo(JUMP);
    assertThat(RevisionJump.after(JUMP - 1)).isEqualTo(JUMP);
    assertThat(RevisionJump.after(JUMP)).isEqualTo(2 * JUMP);
  }

  /** The revision of a cluster that is restored at {@code time} after revision {@code last}. */
  private static long restored(long last, String time) {
    InMemoryStorage storage = new InMemoryStorage();
    RevisionJump.defer(storage, last);
    StoreMeta pending = StoreMeta.decode(storage.get(Table.META, StoreMeta.key()));
    return JumpTarget.at(pending.jump(), Instant.parse(time).getEpochSecond(), pending.revision());
  }

  @Test
  void restore_correctClock_hasAtMost14DigitsThrough2050() {
    assertThat(restored(7, "2025-01-01T00:00:01Z")).isEqualTo(JUMP + 100_000);
    assertThat(restored(7, "2051-01-01T00:00:00Z")).isLessThan(100_000_000_000_000L);
  }

  @Test
  void restore_olderBackupAfterANewerOne_continuesAboveBoth() {
    long first = restored(7, "2027-01-01T00:00:00Z");
    long second = restored(first + 50_000, "2027-01-01T00:00:01Z");
    long third = restored(7, "2027-01-01T00:00:02Z");

    assertThat(List.of(second, third)).containsExactly(first + 100_000, first + 200_000);
  }

  /** Release 0.2.0 continued at the next multiple with each restore. */
  @ParameterizedTest
  @ValueSource(longs = {JUMP + 7, 2 * JUMP + 7, 5 * JUMP + 7, 2 * JUMP - 7})
  void restore_sameBackupOfAHighRevisionTwice_increasesAndHas14Digits(long last) {
    long first = restored(last, "2027-01-01T00:00:00Z");

    assertThat(first).isBetween(last + 1_000_000_000, 100_000_000_000_000L);
    assertThat(restored(last, "2027-01-01T00:00:01Z")).isEqualTo(first + 100_000);
  }

  @Test
  void restore_revisionOf16Digits_isTheTimeInMicrosecondsAndFitsADouble() {
    assertThat(restored(1_790_000_000_000_007L, "2250-01-01T00:00:00Z"))
        .isEqualTo(Instant.parse("2250-01-01T00:00:00Z").getEpochSecond() * 1_000_000)
        .isLessThan(1L << 53);
  }

  @Test
  void at_jumpLeftPendingByRelease030_agreesWithThatRelease() {
    assertThat(JumpTarget.at(Jump.LONG, 1_790_000_000, JUMP)).isEqualTo(1_790_000_000_000_000L);
  }

  @Test
  void at_clockIsBehind_isTheNextMultiple() {
    assertThat(JumpTarget.at(Jump.SHORT, 60, 7)).isEqualTo(JUMP);
    assertThat(JumpTarget.at(Jump.LONG, 1_700_000_000, 102 * JUMP + 7)).isEqualTo(103 * JUMP);
  }

  @Test
  void make_stateOfFormat4_getsNoClock() {
    InMemoryStorage storage = new InMemoryStorage();
    try (StorageBatch batch = storage.newBatch()) {
      StoredLeases.put(batch, 7, new LeaseCodec.Entry(10_000, 500, 90));
      storage.commit(batch);
    }

    RevisionJump.make(storage, 5, 2, 1);

    assertThat(storage.get(Table.LEASES, ScheduleCodec.clockKey())).isNull();
    assertThat(LeaseCodec.decode(storage.get(Table.LEASES, LeaseCodec.key(7))))
        .isEqualTo(new LeaseCodec.Entry(10_000, 0, 5));
  }

  @Test
  void make_keyWithAnAgedTtl_restartsItAndDropsUndoRecords() {
    InMemoryStorage storage = new InMemoryStorage();
    InMemoryStorage left;
    try (ReplicatedStore store = open(storage)) {
      store.kv().put("aged", "1", o -> o.ttl(Duration.ofSeconds(10)));
      clock.advance(Duration.ofSeconds(9));
      store.kv().put("stores the time", "1", o -> o.ttl(Duration.ofSeconds(10)));
      left = storage.copy();
    }
    byte[] undo = ScheduleCodec.undoKey(3, 7);
    try (StorageBatch batch = left.newBatch()) {
      batch.put(Table.LEASES, undo, LeaseCodec.encode(new LeaseCodec.Entry(1, 0, 1, true, 1)));
      left.commit(batch);
    }

    RevisionJump.make(left, 5, 2, 1);

    assertThat(left.get(Table.LEASES, undo)).isNull();
    try (ReplicatedStore store = open(left)) {
      clock.advance(Duration.ofMillis(9_900));
      assertThat(entries(store)).hasSize(2);
      clock.advance(Duration.ofMillis(200));
      assertThat(entries(store)).isEmpty();
    }
  }

  @Test
  void make_dataOfAMember_keepsAllOfIt() {
    InMemoryStorage storage = new InMemoryStorage();
    InMemoryStorage left;
    List<KeyValue> before;
    Revision last;
    Lease lease;
    try (ReplicatedStore store = open(storage)) {
      lease = store.leases().grant(Duration.ofSeconds(10));
      for (int i = 0; i < 60; i++) {
        store.kv().put("k" + i % 20, "v" + i);
      }
      store.kv().delete("k3");
      store.kv().put("live", "up", o -> o.lease(lease.id()));
      clock.advance(Duration.ofSeconds(9));
      before = entries(store);
      last = store.status().revision();
      left = storage.copy();
    }

    assertThat(RevisionJump.make(left, 5, 2, 1)).isEqualTo(JUMP);

    try (ReplicatedStore store = open(left)) {
      assertThat(entries(store)).isEqualTo(before).hasSize(20);
      assertThat(store.status().revision()).isEqualTo(Revision.of(JUMP));
      assertThat(store.status().appliedIndex()).isEqualTo(5);
      assertThatThrownBy(() -> store.kv().get("k1", o -> o.atRevision(last)))
          .isInstanceOf(CompactedException.class);
      assertThat(store.kv().get("k1", o -> o.atRevision(Revision.of(JUMP))).exists()).isTrue();

      clock.advance(Duration.ofMillis(9_900));
      assertThat(store.kv().get("live").exists()).isTrue();
      clock.advance(Duration.ofMillis(200));
      assertThat(store.kv().get("live").exists()).isFalse();

      long live = store.status().liveBytes();
      store.kv().put("k1", "new");
      store.kv().compact(store.status().revision());
      assertThat(store.status().liveBytes()).isBetween(live - 1_000, live);
    }
  }
}
