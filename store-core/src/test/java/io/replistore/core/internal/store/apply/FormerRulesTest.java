package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Entries of formats 1 to 4 have the results that they had on the members that applied them first.
 * The expected values describe stored logs, so they must never change.
 */
class FormerRulesTest {
  private static final long QUOTA = 1 << 30;
  private static final int RESPONSE_BYTES_MAX = 1_000;
  private static final long TTL_MILLIS = 60_000;
  private static final LeaseId LEASE = LeaseId.of(7);
  private static final MemberId A = MemberId.of("a");
  private static final Command GRANT = new Command.LeaseGrant(LEASE, TTL_MILLIS, QUOTA);
  private static final Command PUT_WITH_TTL =
      txn(Op.put("k", "v", o -> o.ttl(Duration.ofMillis(TTL_MILLIS))));

  private final InMemoryStorage storage = new InMemoryStorage();
  private final OneMember member = new OneMember(storage);

  @AfterEach
  void close() {
    member.close();
  }

  @Test
  void grant_withoutAClock_isTracked() {
    member.apply(GRANT);

    assertThat(lease().isScheduled()).isFalse();
    assertNoClock();
  }

  @Test
  void checkpoint_withoutAClock_recordsTheRemainingTtl() {
    member.apply(GRANT);
    Command.GrantedLease granted = new Command.GrantedLease(LEASE, 1);
    member.apply(new Command.LeaseCheckpoint(List.of(new Command.Remaining(granted, 5))));

    assertThat(lease()).isEqualTo(new LeaseCodec.Entry(TTL_MILLIS, 5, 1));
    assertNoClock();
  }

  @Test
  void tick_withoutAClock_startsNone() {
    member.apply(new Command.LeaseTick(1, 1, 1));

    assertNoClock();
  }

  @Test
  void put_withoutAClock_hasAHashAsItsLeaseAndRecordsNoTtl() {
    member.apply(PUT_WITH_TTL);

    assertThat(onlyVersion().lease()).isEqualTo(6_229_623_721_299_957_669L);
    assertThat(onlyVersion().ttlMillis()).isZero();
  }

  @Test
  void put_withoutATimeOnceTheClockIsStored_followsTheCurrentRules() {
    applyWithTime(GRANT);
    member.apply(PUT_WITH_TTL);

    assertThat(lease().isScheduled()).isTrue();
    assertThat(onlyVersion().lease()).isEqualTo(0x4000_0000_0002_0000L);
    assertThat(onlyVersion().ttlMillis()).isEqualTo(TTL_MILLIS);
  }

  @ParameterizedTest
  @EnumSource(Sort.Target.class)
  void sortedRead_beforeFormat5_countsAllMatches(Sort.Target target) {
    Op best = Op.range(KeyRange.prefix("k"), o -> o.sort(Sort.descending(target)).limit(1));
    Command sorted = txn(Op.put("x", ""), best);
    member.apply(txn(IntStream.range(0, 20).mapToObj(i -> Op.put("k" + i, "")).toArray(Op[]::new)));

    bootstrap(8, ClusterVersion.V0_4);
    assertThat(member.apply(sorted)).isInstanceOf(Outcome.Rejected.class);
    assertThat(applyWithTime(sorted)).isInstanceOf(Outcome.Done.class);

    bootstrap(8, ClusterVersion.V0_5);
    assertThat(member.apply(sorted)).isInstanceOf(Outcome.Done.class);
  }

  @Test
  void secondLearner_inFormat1_isRejected() {
    MemberChange second = new MemberChange.AddLearner(MemberId.of("c"), "h:3");
    bootstrap(0, ClusterVersion.V0_1);
    change(new MemberChange.AddLearner(MemberId.of("b"), "h:2"));
    member.apply(new Command.SettleMemberChange(member.machine.appliedIndex(), true));

    assertThat(change(second))
        .isInstanceOfSatisfying(
            Outcome.Rejected.class,
            rejected -> assertThat(rejected.reason()).isInstanceOf(LimitExceededException.class));
    assertThat(member.machine.members().table().members()).hasSize(2);

    bootstrap(8, ClusterVersion.V0_2);
    assertThat(change(second)).isInstanceOf(Outcome.Done.class);
  }

  @Test
  void pauseOfAutopilot_inFormat1_isIgnored() {
    bootstrap(0, ClusterVersion.V0_1);
    change(new MemberChange.Hold(A, true));
    assertThat(member.machine.members().table().pausedBy()).isEmpty();

    bootstrap(8, ClusterVersion.V0_2);
    change(new MemberChange.Hold(A, true));
    assertThat(member.machine.members().table().pausedBy()).contains(A);
  }

  private static Command txn(Op... ops) {
    return new Command.Txn(TxnRequest.when().then(ops), RESPONSE_BYTES_MAX, QUOTA);
  }

  private void bootstrap(long clusterId, ClusterVersion version) {
    change(
        new MemberChange.Bootstrap(List.of(new MemberEntry(A, "h:1", true)), clusterId, version));
  }

  /** The number of the change is the index of its entry. */
  private Outcome change(MemberChange change) {
    return member.apply(new Command.BeginMemberChange(member.machine.appliedIndex() + 1, change));
  }

  private Outcome applyWithTime(Command command) {
    long index = member.machine.appliedIndex() + 1;
    LogEntry entry = new LogEntry(index, 1, command, null, true, OptionalLong.of(1));
    return member.machine.apply(List.of(entry)).getFirst();
  }

  private LeaseCodec.Entry lease() {
    return member.store.read(view -> StoredLeases.find(view, LEASE));
  }

  private void assertNoClock() {
    try (StorageSnapshot snapshot = storage.snapshot()) {
      assertThat(StoredLeases.clock(snapshot)).isNull();
    }
  }

  private RecordCodec.Entry onlyVersion() {
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator first = snapshot.scan(Table.REVISIONS, RevisionCodec.lowest(0), null)) {
      return RecordCodec.decode(first.value());
    }
  }
}
