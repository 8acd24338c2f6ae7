package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.Lease;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A quota of 10 entries of 1000 bytes: S11_1, D12. */
public abstract class QuotaContract {
  public static final long QUOTA = 10_000;

  final ManualTicker ticker = new ManualTicker();
  public ReplicatedStore store;

  public abstract OrderedStorage newStorage();

  @BeforeEach
  public void open() {
    store = open(newStorage(), QUOTA);
  }

  public final ReplicatedStore open(OrderedStorage storage, long quotaBytes) {
    StoreLimits limits =
        StoreLimits.builder().quotaBytes(quotaBytes).leaseTtlMin(Duration.ofMillis(1)).build();
    return LocalStore.open(storage, limits, Optional.of(ticker));
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** Puts an entry that counts 1000 bytes. */
  public final void put(String key) {
    store.kv().put(Bytes.utf8(key), Bytes.of(new byte[1000 - 256 - key.length()]));
  }

  public final void fill() {
    for (int i = 0; i < 10; i++) {
      put("k" + i);
    }
    assertThat(store.status().liveBytes()).isEqualTo(QUOTA);
    assertNoAlarm();
    assertRejected(() -> store.kv().put("x", ""));
  }

  public final void assertRejected(ThrowingCallable request) {
    Revision before = store.status().revision();
    long used = store.status().liveBytes();
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            NoSpaceException.class,
            e -> {
              assertThat(e.quotaBytes()).isEqualTo(QUOTA);
              assertThat(e.usedBytes()).isEqualTo(used);
            });
    assertThat(store.status().revision()).isEqualTo(before);
    assertThat(store.status().liveBytes()).isEqualTo(used);
    assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);
  }

  public final void assertNoAlarm() {
    assertThat(store.status().alarms()).isEmpty();
  }

  private void compact() {
    store.kv().compact(store.status().revision());
  }

  @Test
  void deleteInSteps_pastTheQuota_isAllowed_S4_5() {
    fill();
    assertThat(store.kv().deleteInSteps(KeyRange.all()).deleted()).isEqualTo(10);
  }

  @Test
  void put_pastTheQuota_isNotAppliedAndRaisesTheAlarm() {
    fill();
    assertThat(store.kv().get("x").exists()).isFalse();
    assertThat(store.status().quotaBytes()).isEqualTo(QUOTA);
    assertThat(store.status().storageBytes().orElseThrow()).isPositive();
  }

  @Test
  void alarm_rejectsWritesThatCouldAddData() {
    fill();
    Op put = Op.put("x", "");
    assertRejected(() -> store.kv().put("k1", ""));
    assertRejected(() -> store.kv().touch(Bytes.utf8("k1"), o -> o));
    assertRejected(() -> store.leases().grant(Duration.ofSeconds(10)));
    assertRejected(() -> store.txn().then(put).commit());
    assertRejected(() -> store.txn().then(Op.delete("k1")).orElse(put).commit());
    assertRejected(
        () -> store.txn().then(Op.delete("k1"), Op.nested(TxnRequest.when().orElse(put))).commit());
  }

  @Test
  void alarm_allowsAllOtherRequests() {
    Lease lease = store.leases().grant(Duration.ofSeconds(10));
    Lease ending = store.leases().grant(Duration.ofSeconds(5));
    store.kv().put("live", "", o -> o.lease(lease.id()));
    store.kv().put("ending", "", o -> o.lease(ending.id()));
    while (store.status().alarms().isEmpty()) {
      try {
        put("k" + store.status().revision());
      } catch (NoSpaceException e) {
        assertThat(store.status().alarms()).isNotEmpty();
      }
    }
    assertThat(store.kv().range(KeyRange.all()).count()).isPositive();
    store.leases().keepAlive(lease.id());
    ticker.advance(Duration.ofSeconds(6));
    assertThat(store.kv().get("ending").exists()).isFalse();
    assertThat(store.leases().revoke(lease.id()).id()).isEqualTo(lease.id());
    assertThat(store.kv().get("live").exists()).isFalse();
    assertThat(store.kv().delete(KeyRange.prefix("k")).deleted()).isPositive();
    store.txn().when(Compare.version("k1").isEqualTo(0)).then(Op.delete("k1")).commit();
    assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);
    compact();
    assertThat(store.status().liveBytes()).isZero();
    assertNoAlarm();
  }

  @Test
  void alarm_clearsAtNinetyPercent_afterDeletesAndACompaction() {
    fill();
    store.kv().delete("k1");
    // No space is freed while the history is readable, and the delete itself counts too.
    assertThat(store.status().liveBytes()).isEqualTo(QUOTA + 258);
    assertRejected(() -> store.kv().put("x", ""));
    compact();
    assertThat(store.status().liveBytes()).isEqualTo(9_000);
    assertNoAlarm();
    put("x");
    assertThat(store.status().liveBytes()).isEqualTo(QUOTA);
  }

  @Test
  void alarm_aboveNinetyPercent_stays() {
    for (int i = 0; i < 9; i++) {
      put("k" + i);
    }
    store.kv().put("a", "");
    store.kv().put("b", "b".repeat(486));
    assertRejected(() -> store.kv().put("x", ""));
    store.kv().delete("b");
    compact();
    assertThat(store.status().liveBytes()).isEqualTo(9_257);
    assertRejected(() -> store.kv().put("x", ""));
    store.kv().delete("a");
    compact();
    assertNoAlarm();
  }

  @Test
  void history_countsUntilItIsCompacted() {
    for (int i = 0; i < 10; i++) {
      put("same");
    }
    assertRejected(() -> put("same"));
    store.kv().compact(Revision.of(6));
    assertThat(store.status().liveBytes()).isEqualTo(6_000);
    assertNoAlarm();
    put("same");
    compact();
    assertThat(store.status().liveBytes()).isEqualTo(1_000);
  }

  @Test
  void request_largerThanTheQuota_doesNotBlockOtherWrites() {
    assertRejected(() -> store.kv().put("x", "x".repeat((int) QUOTA)));
    put("k1");
    assertNoAlarm();
  }

  @Test
  void request_rejectedForAnotherReason_leavesTheAlarm() {
    assertRejected(() -> store.kv().put("x", "x".repeat((int) QUOTA)));
    assertThatThrownBy(() -> store.kv().touch(Bytes.utf8("none"), o -> o))
        .isInstanceOf(KeyNotFoundException.class);
    assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);
  }

  @Test
  void touch_countsTheValueItKeeps() {
    store.kv().put("big", "x".repeat(6_000));
    assertRejected(() -> store.kv().touch(Bytes.utf8("big"), o -> o));
  }

  @Test
  void leases_countWhileTheyExist() {
    Lease lease = store.leases().grant(Duration.ofSeconds(10));
    assertThat(store.status().liveBytes()).isEqualTo(64);
    store.leases().revoke(lease.id());
    assertThat(store.status().liveBytes()).isZero();
  }

  @Test
  void txn_countsTheLargerBranch() {
    for (int i = 0; i < 9; i++) {
      put("k" + i);
    }
    Op small = Op.put("s", "");
    Op large = Op.put("l", "l".repeat(800));
    assertRejected(() -> store.txn().then(small).orElse(large).commit());
    store.txn().then(small).orElse(Op.put("l", "")).commit();
    assertThat(store.status().liveBytes()).isEqualTo(9_257);
  }
}
