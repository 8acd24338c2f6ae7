package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each invalid request gets a specific error with the value and the limit, and changes nothing. */
class BadInputTest {
  private static final Bytes EMPTY = Bytes.empty();
  private static final Bytes LONG_KEY = Bytes.of(new byte[11]);
  private static final LeaseId UNKNOWN = LeaseId.of(404);

  private final ReplicatedStore store =
      InMemoryStore.create(o ->
          o.ticker(new ManualTicker())
              .limits(
                  o.limits().toBuilder()
                      .keyBytesMax(10)
                      .valueBytesMax(100)
                      .requestBytesMax(300)
                      .txnOpsMax(4)
                      .leaseTtlMax(Duration.ofHours(1))
                      .build()));

  @AfterEach
  void nothingHasChanged() {
    assertThat(store.status().revision()).isEqualTo(Revision.of(1));
    assertThat(store.kv().range(KeyRange.all()).count()).isZero();
    assertThat(store.leases().list().leases()).isEmpty();
    store.close();
  }

  @Test
  void emptyKey_isRejected_S2_1_S3_1_S4_1() {
    assertRejected(EmptyKeyException.class, () -> store.kv().put("", "v"));
    assertRejected(EmptyKeyException.class, () -> store.kv().touch(EMPTY, o -> o));
    assertRejected(EmptyKeyException.class, () -> store.kv().get(""));
    assertRejected(EmptyKeyException.class, () -> store.kv().delete(""));
    assertRejected(EmptyKeyException.class, () -> store.async().kv().put(EMPTY, EMPTY, o -> o));
    assertRejected(EmptyKeyException.class, () -> store.async().kv().get(EMPTY, o -> o));
    assertRejected(EmptyKeyException.class, () -> store.txn().then(Op.put("", "v")).commit());
    assertRejected(EmptyKeyException.class, () -> store.watch().key("", signal -> {}));
  }

  @Test
  void invertedOrEmptyRange_isRejectedOnConstruction() {
    Bytes a = Bytes.utf8("a");
    Bytes b = Bytes.utf8("b");

    assertThatThrownBy(() -> KeyRange.closedOpen(b, a))
        .isInstanceOfSatisfying(
            InvalidRangeException.class,
            e -> {
              assertThat(e.start()).isEqualTo(b);
              assertThat(e.end()).isEqualTo(a);
            });
    assertRejected(InvalidRangeException.class, () -> KeyRange.closedOpen(a, a));
  }

  @Test
  void noneRange_findsAndDeletesNothing_butCannotBeWatched() {
    assertThat(store.kv().range(KeyRange.none()).keyValues()).isEmpty();
    assertThat(store.kv().stream(KeyRange.none(), o -> o)).isEmpty();
    assertThat(store.kv().delete(KeyRange.none()).deleted()).isZero();
    assertThat(store.txn().then(Op.delete(KeyRange.none(), o -> o)).commit().succeeded()).isTrue();
    assertRejected(
        InvalidRangeException.class,
        () -> store.watch().watch(KeyRange.none(), o -> o, signal -> {}));
    assertRejected(
        InvalidRangeException.class,
        () -> store.watch().snapshotAndWatch(KeyRange.none(), o -> o, signal -> {}));
  }

  @Test
  void tooLongKey_isRejectedEverywhere() {
    KeyRange single = KeyRange.single(LONG_KEY);
    KeyRange tooLongEnd = KeyRange.closedOpen(Bytes.of((byte) 0), Bytes.of(new byte[11]));

    assertLimit("keyBytesMax", 11, 10, () -> store.kv().put(LONG_KEY, EMPTY));
    assertLimit("keyBytesMax", 11, 10, () -> store.kv().touch(LONG_KEY, o -> o));
    assertLimit("keyBytesMax", 11, 10, () -> store.kv().get(LONG_KEY));
    assertLimit("keyBytesMax", 11, 10, () -> store.kv().range(single));
    assertLimit("keyBytesMax", 11, 10, () -> store.kv().range(tooLongEnd));
    assertLimit("keyBytesMax", 11, 10, () -> store.kv().stream(single, o -> o));
    assertLimit("keyBytesMax", 11, 10, () -> store.kv().delete(single));
    assertLimit("keyBytesMax", 11, 10, () -> store.async().kv().range(single, o -> o));
    assertLimit("keyBytesMax", 11, 10, () -> commitThen(Op.get(LONG_KEY)));
    assertLimit("keyBytesMax", 11, 10, () -> commitThen(Op.delete(single, o -> o)));
    assertLimit(
        "keyBytesMax",
        11,
        10,
        () -> store.txn().when(Compare.version(single).isEqualTo(0)).commit());
  }

  private void commitThen(Op op) {
    store.txn().orElse(op).commit();
  }

  @Test
  void tooLongValue_isRejectedEverywhere() {
    Bytes value = Bytes.of(new byte[101]);
    Bytes key = Bytes.utf8("k");

    assertLimit("valueBytesMax", 101, 100, () -> store.kv().put(key, value));
    assertLimit("valueBytesMax", 101, 100, () -> commitThen(Op.put(key, value, o -> o)));
    assertLimit(
        "valueBytesMax",
        101,
        100,
        () -> store.txn().when(Compare.value(KeyRange.single(key)).isEqualTo(value)).commit());
  }

  @Test
  void tooLargeRequest_isRejected_S11_4() {
    Bytes value = Bytes.of(new byte[90]);
    Op[] puts = new Op[3];
    for (int i = 0; i < puts.length; i++) {
      puts[i] = Op.put(Bytes.utf8("k" + i), value, o -> o);
    }

    // Each operation counts 16 bytes in addition to its key and value.
    assertLimit("requestBytesMax", 3 * (16 + 2 + 90), 300, () -> store.txn().then(puts).commit());
  }

  @Test
  void tooManyOperations_areRejected_S5_10() {
    Op get = Op.get("a");
    Op nested = Op.nested(TxnRequest.when().then(get, get));

    assertLimit("txnOpsMax", 5, 4, () -> store.txn().then(get, get, get, get, get).commit());
    assertLimit("txnOpsMax", 5, 4, () -> store.txn().orElse(nested, get, get).commit());
    assertThat(store.txn().then(nested, nested).commit().succeeded()).isTrue();
  }

  @Test
  void duplicateKey_isRejectedWithTheKey_S5_9() {
    assertThatThrownBy(() -> store.txn().then(Op.put("a", "1"), Op.put("a", "2")).commit())
        .isInstanceOfSatisfying(
            DuplicateKeyException.class, e -> assertThat(e.key()).isEqualTo(Bytes.utf8("a")));
    assertRejected(
        DuplicateKeyException.class,
        () -> store.txn().orElse(Op.put("a", "1"), Op.delete("a")).commit());
  }

  @Test
  void unknownLease_isRejectedWithItsId_S2_5_S8_5() {
    assertUnknownLease(() -> store.kv().put("a", "1", o -> o.lease(UNKNOWN)));
    assertUnknownLease(() -> commitThenPutOnUnknownLease());
    assertUnknownLease(() -> store.leases().revoke(UNKNOWN));
    assertUnknownLease(() -> store.leases().keepAlive(UNKNOWN));
    assertUnknownLease(() -> store.leases().timeToLive(UNKNOWN));
    assertThatThrownBy(AttachedKeys.of(store.async().leases()).hasKeyIn(UNKNOWN, List.of())::join)
        .hasCauseInstanceOf(LeaseNotFoundException.class);
  }

  private void commitThenPutOnUnknownLease() {
    store.txn().then(Op.put("b", "1"), Op.put("a", "1", o -> o.lease(UNKNOWN))).commit();
  }

  private static void assertUnknownLease(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            LeaseNotFoundException.class, e -> assertThat(e.lease()).isEqualTo(UNKNOWN));
  }

  @Test
  void missingKey_isRejectedWithTheKey_S2_4() {
    assertThatThrownBy(() -> store.kv().touch(Bytes.utf8("a"), o -> o))
        .isInstanceOfSatisfying(
            KeyNotFoundException.class, e -> assertThat(e.key()).isEqualTo(Bytes.utf8("a")));
    assertRejected(
        KeyNotFoundException.class, () -> store.kv().put("a", "1", PutOptions::keepLease));
    assertRejected(
        KeyNotFoundException.class,
        () -> store.txn().then(Op.put("b", "1"), Op.touch(Bytes.utf8("a"), o -> o)).commit());
  }

  @Test
  void leaseDuration_notPositiveOrTooLong_isRejected() {
    assertDuration("ttl", Duration.ZERO, () -> store.leases().grant(Duration.ZERO));
    assertDuration("ttl", Duration.ofMillis(-1), () -> store.leases().grant(Duration.ofMillis(-1)));
    assertDuration("ttl", Duration.ofHours(2), () -> store.leases().grant(Duration.ofHours(2)));
    Duration longest = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);
    assertDuration("ttl", longest, () -> store.async().leases().grant(longest));
  }

  @Test
  void timeout_notPositiveOrTooLong_isRejected() {
    Duration twoDays = Duration.ofDays(2);
    assertDuration("timeout", Duration.ZERO, () -> timeoutEverywhere(Duration.ZERO, 0));
    for (int i = 0; i < 6; i++) {
      int call = i;
      assertDuration("timeout", twoDays, () -> timeoutEverywhere(twoDays, call));
      Duration negative = Duration.ofNanos(-1);
      assertDuration("timeout", negative, () -> timeoutEverywhere(negative, call));
    }
  }

  private void timeoutEverywhere(Duration timeout, int call) {
    switch (call) {
      case 0 -> store.kv().put("a", "1", o -> o.timeout(timeout));
      case 1 -> store.kv().get("a", o -> o.timeout(timeout));
      case 2 -> store.kv().range(KeyRange.all(), o -> o.timeout(timeout));
      case 3 -> store.kv().delete(KeyRange.all(), o -> o.timeout(timeout));
      case 4 -> store.kv().compact(Revision.of(1), o -> o.timeout(timeout));
      default -> store.txn().then(Op.put("a", "1")).commit(o -> o.timeout(timeout));
    }
  }

  @Test
  void progressInterval_notPositive_isRejected() {
    assertDuration(
        "progressInterval",
        Duration.ZERO,
        () ->
            store.watch().watch(KeyRange.all(), o -> o.progressEvery(Duration.ZERO), signal -> {}));
  }

  @Test
  void futureRevision_isRejectedWithBothRevisions_S3_6() {
    assertThatThrownBy(() -> store.kv().get("a", o -> o.atRevision(Revision.of(2))))
        .isInstanceOfSatisfying(
            FutureRevisionException.class,
            e -> {
              assertThat(e.requested()).isEqualTo(Revision.of(2));
              assertThat(e.current()).isEqualTo(Revision.of(1));
            });
    RangeOptions future = RangeOptions.DEFAULT.atRevision(Revision.of(2));
    assertRejected(
        FutureRevisionException.class, () -> store.kv().range(KeyRange.all(), o -> future));
    assertRejected(
        FutureRevisionException.class, () -> store.kv().stream(KeyRange.all(), o -> future));
    assertRejected(FutureRevisionException.class, () -> store.kv().compact(Revision.of(2)));
    assertRejected(
        FutureRevisionException.class,
        () -> store.txn().then(Op.put("a", "1"), Op.range(KeyRange.all(), o -> future)).commit());
  }

  @Test
  void compaction_again_isRejected_S6_1() {
    store.kv().compact(Revision.ZERO);

    assertThatThrownBy(() -> store.kv().compact(Revision.ZERO))
        .isInstanceOfSatisfying(
            CompactedException.class,
            e -> {
              assertThat(e.requested()).isEqualTo(Revision.ZERO);
              assertThat(e.compactRevision()).isEqualTo(Revision.ZERO);
            });
  }

  @Test
  void limitBelowOne_isRejected() {
    assertThatThrownBy(() -> store.kv().range(KeyRange.all(), o -> o.limit(0)))
        .isInstanceOfSatisfying(
            InvalidArgumentException.class,
            e -> {
              assertThat(e.name()).isEqualTo("limit");
              assertThat(e.actual()).isEqualTo("0");
            });
    assertRejected(
        InvalidArgumentException.class, () -> store.kv().stream(KeyRange.all(), o -> o.limit(-1)));
  }

  @Test
  void streamInAnotherOrder_orOfACount_isRejected() {
    Sort byValue = Sort.ascending(Sort.Target.VALUE);
    assertRejected(
        InvalidArgumentException.class,
        () -> store.kv().stream(KeyRange.all(), o -> o.sort(byValue)));
    assertRejected(
        InvalidArgumentException.class,
        () -> store.kv().stream(KeyRange.all(), RangeOptions::countOnly));
  }

  @Test
  void leaseWithoutId_isRejected() {
    assertRejected(
        InvalidArgumentException.class,
        () -> store.leases().grant(LeaseId.NONE, Duration.ofSeconds(1)));
  }

  @Test
  void leaseIdInUse_isRejected_S8_1() {
    LeaseId id = LeaseId.of(-5);
    store.leases().grant(id, Duration.ofSeconds(1));

    assertThatThrownBy(() -> store.leases().grant(id, Duration.ofSeconds(1)))
        .isInstanceOfSatisfying(
            LeaseExistsException.class, e -> assertThat(e.lease()).isEqualTo(id));
    store.leases().revoke(id);
  }

  @Test
  void transferLeadership_toANonMember_isRejected() {
    assertRejected(
        InvalidConfigException.class,
        () -> store.cluster().transferLeadership(MemberId.of("stranger")));
  }

  private static void assertRejected(Class<? extends Throwable> type, ThrowingCallable call) {
    assertThatThrownBy(call).isExactlyInstanceOf(type);
  }

  private static void assertLimit(String name, long actual, long maximum, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            LimitExceededException.class,
            e -> {
              assertThat(e.limit()).isEqualTo(name);
              assertThat(e.actual()).isEqualTo(actual);
              assertThat(e.maximum()).isEqualTo(maximum);
            });
  }

  private static void assertDuration(String name, Duration actual, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            InvalidDurationException.class,
            e -> {
              assertThat(e.name()).isEqualTo(name);
              assertThat(e.actual()).isEqualTo(actual);
              assertThat(e.maximum()).isPositive();
            });
  }

  @Test
  void limits_invalid_areRejected() {
    assertThatThrownBy(() -> StoreLimits.builder().keyBytesMax(0).build())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("keyBytesMax");
  }
}
