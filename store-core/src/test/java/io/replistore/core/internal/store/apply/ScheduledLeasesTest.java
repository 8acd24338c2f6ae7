package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.mvcc.FailingStorage;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state machine with log entries that have a time. */
class ScheduledLeasesTest {
  private static final Command TICK = new Command.LeaseTick(Long.MAX_VALUE, 500, 1_000);
  private static final LeaseId LEASE = LeaseId.of(7);

  private final FailingStorage storage = new FailingStorage(new InMemoryStorage());
  private OneMember member = new OneMember(storage);

  private static LogEntry entry(long index, long millis, Command command) {
    return new LogEntry(index, 1, command, null, true, OptionalLong.of(millis * 1_000_000));
  }

  private void at(long millis, Command command) {
    assertThat(
            member.machine.apply(
                List.of(entry(member.machine.appliedIndex() + 1, millis, command))))
        .singleElement()
        .isInstanceOf(Outcome.Done.class);
  }

  private static Op put(String key, long ttlMillis) {
    return Op.put(key, "v", o -> o.ttl(Duration.ofMillis(ttlMillis)));
  }

  private static Command txn(Op... ops) {
    return new Command.Txn(new TxnRequest(List.of(), List.of(ops), List.of()), 1 << 20, 0);
  }

  private KeyValue get(String key) {
    return member.store.read(view -> view.keyValue(Bytes.utf8(key)));
  }

  private LeaseCodec.Entry stored(LeaseId id) {
    return member.store.read(view -> StoredLeases.find(view, id));
  }

  /** The table of leases; each row starts with the letter of its part. */
  private static List<String> rows(OneMember of) {
    List<String> rows = new ArrayList<>();
    try (ReadView view = of.store.read();
        StorageIterator row = view.snapshot().iterator(Table.LEASES, new byte[0], null)) {
      for (; row.isValid(); row.next()) {
        rows.add(
            (char) row.key()[0]
                + HexFormat.of().formatHex(row.key())
                + HexFormat.of().formatHex(row.value()));
      }
    }
    return rows;
  }

  @Test
  void tick_expiresAKeyAtTheTimeOfItsEntryPlusItsTtl_S8_4() {
    at(5_000, txn(put("k", 100)));
    member = new OneMember(storage);

    at(5_099, TICK);
    assertThat(get("k")).isNotNull();
    at(5_100, TICK);

    assertThat(get("k")).isNull();
    assertThat(rows(member)).as("only the clock").hasSize(1);
  }

  @Test
  void tick_expiresAtMostItsLimit_inTheOrderOfGrant() {
    for (long id : List.of(9L, -1L, 3L)) {
      at(0, new Command.LeaseGrant(LeaseId.of(id), 100, 0));
    }

    at(100, new Command.LeaseTick(Long.MAX_VALUE, 2, 1_000));
    assertThat(member.store.read(StoredLeases::ids)).containsExactly(LeaseId.of(3));
    at(100, new Command.LeaseTick(Long.MAX_VALUE, 2, 1_000));
    assertThat(member.leaseCount()).isZero();
  }

  @Test
  void tick_findsADeadlineThatWasSetBeforeTheHead() {
    at(0, txn(put("first", 10), put("last", 90_000)));
    at(10, TICK);

    at(20, txn(put("second", 10)));
    at(30, TICK);

    assertThat(get("second")).isNull();
    assertThat(get("last")).isNotNull();
  }

  @Test
  void entryWithAnEarlierTimeOrNone_countsFromTheStoredTime() {
    at(5_000, TICK);

    at(4_000, txn(put("earlier", 100)));
    member.apply(txn(put("none", 100)));

    assertThat(stored(get("earlier").lease()).deadlineNanos()).isEqualTo(5_100_000_000L);
    assertThat(stored(get("none").lease()).deadlineNanos()).isEqualTo(5_100_000_000L);
  }

  @Test
  void noEntryHadATime_storesOnlyWhatFormat4Has() {
    member.apply(txn(put("k", 100)));
    member.apply(
        new Command.LeaseCheckpoint(
            List.of(new Command.Remaining(new Command.GrantedLease(get("k").lease(), 1), 50))));

    assertThat(rows(member)).extracting(row -> row.charAt(0)).containsExactly('K', 'L');
    assertThat(
            RecordCodec.decode(storage.get(Table.REVISIONS, RevisionCodec.encode(2, 0)))
                .ttlMillis())
        .isZero();
  }

  @Test
  void renew_movesTheDeadlineOfAKey_andReturnsAnotherLeaseToTheLeader_S8_6() {
    at(0, txn(put("k", 100)));
    at(0, new Command.LeaseGrant(LEASE, 100, 0));

    at(50, new Command.LeaseRenew(List.of(LEASE), Long.MAX_VALUE, false));
    assertThat(stored(LEASE).deadlineNanos()).isEqualTo(150_000_000);
    at(99, new Command.LeaseRenew(List.of(get("k").lease(), LEASE), Long.MAX_VALUE, true));

    at(198, TICK);
    assertThat(get("k")).isNotNull();
    at(199, TICK);
    assertThat(get("k")).isNull();
    assertThat(stored(LEASE).isScheduled()).isFalse();
  }

  @Test
  void tickAndRenew_theLeaderHoldsTheDeadlineBack_keepTheKey() {
    at(0, txn(put("k", 100)));

    at(500, new Command.LeaseTick(99_999_999, 500, 1_000));
    at(500, new Command.LeaseRenew(List.of(get("k").lease()), 99_999_999, true));

    assertThat(stored(get("k").lease()).deadlineNanos()).isEqualTo(600_000_000);
  }

  @Test
  void renew_atTheDeadline_expiresTheLease() {
    at(0, txn(put("k", 100)));

    at(100, new Command.LeaseRenew(List.of(get("k").lease()), Long.MAX_VALUE, true));

    assertThat(get("k")).isNull();
  }

  @Test
  void put_itsLeaseIdIsTaken_getsTheNextOne() {
    at(0, txn(put("first", 100)));
    long next = get("first").lease().value() + (1 << 16);
    at(0, new Command.LeaseGrant(LeaseId.of(next), 100, 0));
    at(0, new Command.LeaseGrant(LeaseId.of(next + 1), 100, 0, true));

    at(0, txn(put("second", 100)));

    assertThat(get("second").lease().value()).isEqualTo(next + 2);
  }

  @Test
  void duplicate_afterTheClockHasStarted_hasTheLeaseOfTheOriginal() {
    Command command = txn(put("k", 100), Op.get("k"));
    RequestId request = new RequestId(1, 1, 0);
    List<Outcome> original =
        member.machine.apply(List.of(new LogEntry(1, 1, command, request, true)));

    assertThat(
            member.machine.apply(
                List.of(new LogEntry(2, 1, command, request, true, OptionalLong.of(5)))))
        .isEqualTo(original);
  }

  @Test
  void largeDelete_crashAtAnyCommit_endsAllItsLeasesOrNone_S2_9() {
    String prefix = "k".repeat(400);
    Op[] puts = IntStream.range(0, 3_000).mapToObj(i -> put(prefix + i, 100)).toArray(Op[]::new);
    at(0, txn(puts));
    LeaseId takenOver = get(prefix + 999).lease();
    Command delete =
        txn(Op.delete(KeyRange.prefix(prefix)), Op.put("other", "", o -> o.lease(takenOver)));
    List<String> before = rows(member);

    int commits = 0;
    while (get("other") == null) {
      assertThat(rows(member).equals(before)).as("after %d commits", commits).isTrue();
      storage.failAfter(++commits);
      assertThatThrownBy(() -> at(1, delete)).hasMessage("failed on purpose");
      storage.failAfter(Integer.MAX_VALUE);
      member = new OneMember(storage);
    }

    assertThat(commits).as("parts").isGreaterThan(2);
    assertThat(rows(member)).extracting(row -> row.charAt(0)).containsExactly('D', 'K', 'L', 'S');
    assertThat(member.leaseCount()).isOne();
    assertThat(member.meta().size().liveBytes()).isEqualTo(member.recount());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void largeDelete_nextCommandOfTheBatch_findsNoneOfItsLeases(boolean hasClock) {
    if (hasClock) {
      at(0, TICK);
    }
    member.apply(
        txn(IntStream.range(0, 2_000).mapToObj(i -> put("k" + i, 100)).toArray(Op[]::new)));
    LeaseId last = get("k999").lease();

    List<Outcome> outcomes =
        member.apply(
            List.of(txn(Op.delete(KeyRange.all())), txn(Op.put("k", "", o -> o.lease(last)))),
            true);

    assertThat(outcomes.get(1)).isInstanceOf(Outcome.Rejected.class);
    assertThat(rows(member)).hasSize(hasClock ? 1 : 0);
    assertThat(member.leaseCount()).isZero();
  }

  @Test
  void anyCommands_inAnyBatchesAndWithRestarts_giveTheSameState() {
    Random random = new Random(64);
    OneMember batching = new OneMember(new InMemoryStorage());
    List<LogEntry> batch = new ArrayList<>();
    for (int index = 1; index <= 5_000; index++) {
      batch.add(entry(index, index, anyCommand(random)));
      member.machine.apply(batch.subList(batch.size() - 1, batch.size()));
      if (random.nextInt(15) == 0) {
        batching.machine.apply(batch);
        batch.clear();
        member = new OneMember(storage);
        assertThat(rows(batching)).isEqualTo(rows(member));
        assertThat(batching.leaseCount()).isEqualTo(member.store.read(StoredLeases::ids).size());
        assertThat(batching.meta().size()).isEqualTo(member.meta().size());
      }
    }
  }

  private Command anyCommand(Random random) {
    String key = "k" + random.nextInt(8);
    int ttl = 1 + random.nextInt(60);
    List<LeaseId> ids = new ArrayList<>(member.store.read(StoredLeases::ids));
    ids.add(LEASE);
    LeaseId id = ids.get(random.nextInt(ids.size()));
    Command.GrantedLease granted =
        new Command.GrantedLease(id, stored(id) == null ? 0 : stored(id).grantedIndex());
    return switch (random.nextInt(10)) {
      case 0 -> new Command.LeaseTick(Long.MAX_VALUE, 1 + random.nextInt(3), 10);
      case 1 -> new Command.LeaseGrant(LEASE, ttl, 0, random.nextBoolean());
      case 2 -> new Command.LeaseRenew(List.of(id), Long.MAX_VALUE, random.nextBoolean());
      case 3 ->
          new Command.LeaseCheckpoint(
              List.of(new Command.Remaining(granted, ttl * random.nextLong(2))));
      case 4 -> new Command.LeaseRevoke(id);
      case 5 -> txn(Op.delete(key));
      case 6 -> txn(Op.put(key, "", o -> o.lease(id)));
      default -> txn(put(key, ttl));
    };
  }
}
