package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakeProcedures;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.notes.FakeNotes;
import io.replistore.raft.internal.common.wire.CheckCodec;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import io.replistore.raft.internal.common.wire.MalformedMessageException;
import io.replistore.raft.internal.control.health.FakeHealth;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which outcomes of a check count as verifying the follower A, on a manual clock. */
class OverdueCheckTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final Duration HOUR = Duration.ofHours(1);

  private final FakeContext context = new FakeContext(new Members("orders", A, Map.of(A, "a:1")));
  private final LocalState state =
      new LocalState(
          A,
          StoreLimits.DEFAULT,
          new InMemoryStorage(),
          0,
          context.ticker,
          new StateThreads(Dispatcher.on(Runnable::run), Runnable::run),
          LeaseListener.NONE);
  private final Standing standing = new Standing(new FakeNotes());
  private CorruptionCheck check;
  private long rounds;

  private void open(Duration interval) {
    List<MemberEntry> voters =
        Stream.of(A, B, C).map(id -> new MemberEntry(id, id.name() + ":1", true)).toList();
    MemberTable table =
        new MemberTable(
            voters,
            Set.of(),
            Optional.empty(),
            List.of(),
            1,
            Optional.empty(),
            List.of(),
            ClusterVersion.CURRENT);
    Runnable _ = context.members.follow(new MemberTableHolder(table));
    context.leadership.follow(B, 1);
    check =
        new CorruptionCheck(
            context.with(o -> o.corruptionCheckInterval(interval)),
            state,
            standing,
            new FakeNotes(),
            /* mayLoadFiles= */ true,
            FakeHealth.prober(context.get(), () -> 0).known(),
            new FakeProcedures(context.ticker).get(),
            Runnable::run);
  }

  @AfterEach
  void close() {
    check.close();
    state.close();
  }

  private void pass(Duration time) {
    Duration step = time.dividedBy(60);
    check.onRound();
    for (int i = 0; i < 60; i++) {
      context.ticker.advance(step);
      check.onRound();
    }
  }

  private boolean isOverdue() {
    return state.alarms().contains(Alarm.DATA_UNVERIFIED);
  }

  /** Runs a check in which only {@code delivering} report a hash, all the same. */
  private void compare(MemberId... delivering) {
    Round round = new Round(++rounds, 0, state.store().revision(), 0, Set.of());
    check.handle(round);
    context.ticker.advance(Duration.ofSeconds(1));
    long hash = CheckCodec.decodeProgress(check.handle(round)).value();
    Map<MemberId, Long> hashes =
        Stream.of(delivering).collect(Collectors.toMap(id -> id, id -> hash));
    check.handle(new Result(round, Set.of(A, B, C), hashes, hashes.keySet()));
  }

  /** Release 0.8.0 repeats a failed request in format 1, and must not get a hash for it. */
  @Test
  void requestInFormat1_isRejected() {
    open(HOUR);
    byte[] request = CheckCodec.encode(new CheckCodec.Due());
    request[0]--;

    assertThatThrownBy(() -> CheckCodec.decode(request))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void resultForDataThatASnapshotIsReplacing_verifiesNothing() {
    open(HOUR);
    standing.beforeCopy(100);

    compare(A, B, C);

    assertThat(standing.isWitness()).isFalse();
  }

  @Test
  void leftOutOrInconclusive_isOverdue_untilVerified() {
    open(HOUR);
    compare(A, B);
    pass(HOUR);
    compare(B, C);
    pass(HOUR);
    compare(A);
    assertThat(isOverdue()).isFalse();

    pass(HOUR);
    assertThat(isOverdue()).isTrue();

    compare(A, B);
    assertThat(isOverdue()).isFalse();
  }

  @Test
  void anotherMemberIsDown_andLeadersChange_isNotOverdue() {
    open(HOUR);
    for (int term = 2; term < 8; term++) {
      MemberId leader = term % 2 == 0 ? C : B;
      context.leadership.follow(leader, term);
      pass(HOUR);
      assertThat(isOverdue()).isFalse();
      compare(A, leader);
    }
  }

  @Test
  void longWithoutLeader_isNotOverdueAfterTheElection() {
    open(HOUR);
    context.leadership.follow(null, 2);
    pass(Duration.ofHours(10));
    context.leadership.follow(C, 3);
    pass(Duration.ofSeconds(1));

    assertThat(isOverdue()).isFalse();
  }

  @Test
  void checkIsOff_isNotOverdue() {
    open(Duration.ZERO);
    pass(Duration.ofHours(10));

    assertThat(isOverdue()).isFalse();
  }
}
