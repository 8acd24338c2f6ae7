package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.lease.Lease;
import io.replistore.core.mvcc.JumpTarget;
import io.replistore.core.standalone.LocalStore;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Data of a member that goes on as that of another cluster. */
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

  @Test
  void at_correctClock_isTheTimeInMicrosecondsAndFitsADouble() {
    long term = Instant.parse("2250-01-01T00:00:00Z").getEpochSecond();

    assertThat(JumpTarget.at(term, 7)).isEqualTo(term * 1_000_000).isLessThan(1L << 53);
    assertThat(JumpTarget.at(term + 1, term * 1_000_000 + 7)).isEqualTo((term + 1) * 1_000_000);
  }

  @Test
  void at_clockIsBehind_isTheNextMultiple() {
    assertThat(JumpTarget.at(60, 7)).isEqualTo(JUMP);
    assertThat(JumpTarget.at(1_700_000_000, 102 * JUMP + 7)).isEqualTo(103 * JUMP);
  }

  @Test
  void make_dataOfAMember_continuesWithAllOfIt() {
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
