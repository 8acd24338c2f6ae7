package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Apply is total: no command stops a member by being in the log twice. */
class RepeatedCommandsTest {
  private static final long MIB = 1 << 20;
  private static final long MINUTE_NANOS = 60_000_000_000L;
  private static final LeaseId LEASE = LeaseId.of(5);
  private static final RequestId ID = new RequestId(9, 1, 0);

  private final OneMember oldLeader = filled();
  private final OneMember newLeader = filled();

  /** A command of each type, which a {@link #filled} member accepts. */
  static List<Command> samples() {
    Command.GrantedLease granted = new Command.GrantedLease(LEASE, 2);
    Op.Put put = new Op.Put(Bytes.utf8("a"), null, PutOptions.DEFAULT.withPrevious());
    return List.of(
        new Command.Conditional(
            new WriteCondition(List.of(Compare.version("a").isEqualTo(1)), List.of(), List.of()),
            new Command.Put(put, 0)),
        new Command.Put(put, 0),
        new Command.Delete(
            new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious()), MIB),
        new Command.Txn(TxnRequest.when().then(put, Op.range(KeyRange.all())), MIB, 0),
        new Command.Compact(2),
        new Command.LeaseGrant(LeaseId.of(6), 5_000, 0),
        new Command.LeaseRevoke(LEASE),
        new Command.LeaseExpire(List.of(granted)),
        new Command.LeaseCheckpoint(List.of(new Command.Remaining(granted, 1_000))),
        new Command.LeaseRenew(List.of(LEASE), 0, true),
        new Command.LeaseTick(MINUTE_NANOS, 10, 1_000),
        new Command.BeginMemberChange(7, new MemberChange.AddLearner(MemberId.of("n"), "n:1")),
        new Command.SettleMemberChange(7, true));
  }

  private static OneMember filled() {
    OneMember member = new OneMember(new InMemoryStorage());
    List<MemberEntry> members = List.of(new MemberEntry(MemberId.of("m"), "m:1", true));
    for (Command command :
        List.of(
            new Command.BeginMemberChange(
                1, new MemberChange.Bootstrap(members, 3, ClusterVersion.V0_5)),
            new Command.LeaseGrant(LEASE, 5_000, 0),
            new Command.Put((Op.Put) Op.put("a", "1", o -> o.lease(LEASE)), 0))) {
      assertThat(apply(member, 1, command, null, true)).isInstanceOf(Outcome.Done.class);
    }
    return member;
  }

  /** Each term begins a minute after the previous one. */
  private static Outcome apply(
      OneMember member, long term, Command command, RequestId id, boolean isLeader) {
    long index = member.machine.appliedIndex() + 1;
    OptionalLong time = OptionalLong.of((term - 1) * MINUTE_NANOS);
    return member
        .machine
        .apply(List.of(new LogEntry(index, term, command, id, isLeader, time)))
        .get(0);
  }

  @Test
  void samples_coverEveryCommand() {
    assertThat(samples())
        .<Class<?>>map(Command::getClass)
        .hasSameElementsAs(records(Command.class).toList());
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(RepeatedCommandsTest::records);
  }

  @AfterEach
  void close() {
    oldLeader.close();
    newLeader.close();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void apply_duplicateInTheSameBatch_hasTheFirstOutcome(Command command) {
    OptionalLong time = OptionalLong.of(MINUTE_NANOS);

    List<Outcome> outcomes =
        oldLeader.machine.apply(
            List.of(
                new LogEntry(4, 2, command, ID, true, time),
                new LogEntry(5, 2, command, ID, true, time)));
    apply(newLeader, 2, command, ID, false);

    assertThat(outcomes.get(1))
        .isInstanceOf(Outcome.Done.class)
        .hasToString(outcomes.get(0).toString());
    assertSameState();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void apply_duplicateAfterAChangeOfLeader_hasTheFirstOutcome(Command command) {
    Outcome first = apply(oldLeader, 2, command, ID, true);
    apply(newLeader, 2, command, ID, false);

    Outcome second = apply(newLeader, 3, command, ID, true);

    assertThat(second).isInstanceOf(Outcome.Done.class).hasToString(first.toString());
    assertSameState();
  }

  /** A leader's own commands have no request ID, and its successor may propose them again. */
  @ParameterizedTest
  @MethodSource("samples")
  void apply_repeatedWithoutAnId_membersAgree(Command command) {
    for (long term = 2; term <= 3; term++) {
      assertThat(apply(oldLeader, term, command, null, term == 2))
          .hasSameClassAs(apply(newLeader, term, command, null, term == 3));
    }

    assertSameState();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void apply_idOfAnotherCommand_changesNothing(Command command) {
    Command rejected = new Command.Put(new Op.Put(Bytes.utf8("none"), null, PutOptions.DEFAULT), 0);
    RequestId rejectedId = new RequestId(9, 2, 0);
    for (OneMember member : List.of(oldLeader, newLeader)) {
      apply(member, 2, rejected, rejectedId, false);
      apply(member, 2, command, ID, false);
    }

    for (Command other : samples()) {
      apply(newLeader, 3, other, rejectedId, true);
      apply(newLeader, 3, other, ID, true);
    }

    assertSameState();
  }

  @Test
  void apply_noOpTwice_changesNothing() {
    assertThat(apply(newLeader, 1, Command.noOp(), ID, true)).isInstanceOf(Outcome.Done.class);
    assertThat(apply(newLeader, 2, Command.noOp(), ID, true)).isInstanceOf(Outcome.Done.class);

    assertSameState();
  }

  private void assertSameState() {
    assertThat(newLeader.meta().revision()).isEqualTo(oldLeader.meta().revision());
    assertThat(newLeader.hash()).isEqualTo(oldLeader.hash());
    assertThat(newLeader.leaseCount()).isEqualTo(oldLeader.leaseCount());
  }
}
