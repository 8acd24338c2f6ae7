package io.replistore.raft.internal.control.membership.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeConfiguration;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakeProcedures;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.LogConfiguration.Result;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MemberChangeDriverTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final Map<MemberId, String> FOUNDERS = Map.of(A, "h:1", B, "h:2");

  private final LeaderTracker leadership = new LeaderTracker(A);
  private final ManualTicker ticker = new ManualTicker();
  @RegisterExtension final FakeProcedures procedures = new FakeProcedures(ticker);
  private final FakeConfiguration configuration = new FakeConfiguration();
  private final MemberTableHolder holder = new MemberTableHolder(MemberTable.EMPTY);
  private ClusterVersion allowedVersion = ClusterVersion.V0_2;
  private int transfers;
  private boolean isOutOfMemory;

  private MemberChangeDriver driver(Members members) {
    members.follow(holder);
    MemberChangeDriver driver =
        new MemberChangeDriver(
            new FakeContext(members, leadership, ticker).get(),
            procedures.get(),
            configuration,
            this::commit,
            () -> ++transfers > 0,
            () -> 7,
            table -> allowedVersion);
    Runnable _ = members.addListener(driver::wake);
    return driver;
  }

  private MemberChangeDriver driver() {
    return driver(new Members("c", A, FOUNDERS));
  }

  private CompletableFuture<Outcome> commit(Command command, long term, Duration timeout) {
    if (isOutOfMemory) {
      isOutOfMemory = false;
      throw new OutOfMemoryError("for a moment");
    }
    if (term != leadership.view().term()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    MemberTable table = holder.table();
    holder.publish(
        command instanceof Command.BeginMemberChange begin
            ? table.begin(begin.number(), begin.change())
            : settle(table, (Command.SettleMemberChange) command));
    return CompletableFuture.completedFuture(
        new Outcome.Done(new Outcome.Acknowledged(new Header(A, Revision.of(1), new Term(term)))));
  }

  private static MemberTable settle(MemberTable table, Command.SettleMemberChange settle) {
    return table.settle(settle.number(), settle.done());
  }

  /** A cluster of the initial members and a learner c. */
  private void bootstrap() {
    List<MemberEntry> founders =
        FOUNDERS.entrySet().stream()
            .map(e -> new MemberEntry(e.getKey(), e.getValue(), true))
            .toList();
    holder.publish(
        MemberTable.EMPTY
            .begin(1, new MemberChange.Bootstrap(founders, 7))
            .begin(2, new MemberChange.AddLearner(C, "h:3"))
            .settle(2, true));
    configuration.voters.addAll(Set.of(Incarnation.first(A), Incarnation.first(B)));
    configuration.learners.add(Incarnation.first(C));
  }

  private void begin(MemberChange change) {
    holder.publish(holder.table().begin(7, change));
    procedures.run();
  }

  private void wake(MemberChangeDriver driver) {
    driver.wake();
    procedures.run();
  }

  private void assertSettled(boolean done) {
    assertThat(holder.table().pending()).isEmpty();
    assertThat(holder.table().settled(7)).contains(new MemberTable.Settled(7, done));
    Set<Incarnation> voters = new HashSet<>();
    Set<Incarnation> learners = new HashSet<>();
    holder.table().members().forEach(m -> (m.voter() ? voters : learners).add(m.present()));
    assertThat(configuration.voters).as("the invariant").isEqualTo(voters);
    assertThat(configuration.learners).as("the invariant").isEqualTo(learners);
  }

  @Test
  void wake_firstLeader_bootstrapsTheCluster() {
    leadership.lead(1);
    wake(driver());

    assertThat(holder.table().members()).extracting(MemberEntry::id).containsExactly(A, B);
    assertThat(configuration.changes).isEmpty();
  }

  @Test
  void wake_lastMemberIsUpgraded_raisesTheVersionPermanently() {
    leadership.lead(1);
    MemberChangeDriver driver = driver();
    wake(driver);
    assertThat(holder.table().version()).isEqualTo(ClusterVersion.V0_2);

    allowedVersion = ClusterVersion.V0_3;
    wake(driver);
    allowedVersion = ClusterVersion.V0_2;
    wake(driver);

    assertThat(holder.table().version()).isEqualTo(ClusterVersion.V0_3);
    assertThat(holder.table().clusterId()).isEqualTo(7);
  }

  @Test
  void wake_oldDataWithAChangeThatCannotFinish_migratesFirst() {
    MemberEntry a = new MemberEntry(A, "h:1", true);
    holder.publish(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(List.of(a))));
    begin(new MemberChange.AddLearner(C, "h:3"));
    configuration.results.add(Result.BUSY);
    allowedVersion = ClusterVersion.CURRENT;
    leadership.lead(1);

    wake(driver());

    assertThat(holder.table().version()).isEqualTo(ClusterVersion.CURRENT);
    assertThat(holder.table().clusterId()).isEqualTo(7);
    assertThat(holder.table().isPending(7)).isTrue();
  }

  @Test
  void wake_joiningMember_doesNotBootstrap() {
    leadership.lead(1);
    wake(driver(Members.joining("c", A, "h:1", Map.of(B, "h:2"))));

    assertThat(holder.table().isEmpty()).isTrue();
  }

  @Test
  void wake_notLeader_doesNothing() {
    bootstrap();
    begin(new MemberChange.Remove(B));
    leadership.follow(B, 1);
    wake(driver());

    assertThat(configuration.changes).isEmpty();
    assertThat(holder.table().pending()).isPresent();
  }

  @Test
  void wake_addLearner_isReceivingThenSettled() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver driver = driver();
    begin(new MemberChange.Remove(C));
    assertSettled(true);
    holder.publish(holder.table().begin(8, new MemberChange.AddLearner(MemberId.of("d"), "h:4")));

    wake(driver);
    assertThat(configuration.changes).containsExactly("-c?", "+d?");
    assertThat(holder.table().settled(8)).isPresent();
  }

  @Test
  void wake_promote_leavesTheLearnersThenVotes() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    begin(new MemberChange.Promote(C));

    assertThat(configuration.changes).containsExactly("-c?", "+c");
    assertSettled(true);
  }

  @Test
  void wake_promotedMemberDoesNotCatchUp_isRolledBack() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    configuration.results.addAll(List.of(Result.DONE, Result.NOT_CAUGHT_UP));
    begin(new MemberChange.Promote(C));

    assertThat(configuration.changes).containsExactly("-c?", "+c", "+c?");
    assertSettled(false);
  }

  @Test
  void wake_promotionLeftIncompleteByALeader_isFinishedByTheNext() {
    bootstrap();
    begin(new MemberChange.Promote(C));
    configuration.learners.remove(Incarnation.first(C));
    MemberChangeDriver driver = driver();
    leadership.lead(2);
    wake(driver);

    assertThat(configuration.changes).containsExactly("+c");
    assertSettled(true);
  }

  @Test
  void wake_changeIsDoneButNotSettled_isSettled() {
    bootstrap();
    begin(new MemberChange.Promote(C));
    configuration.learners.remove(Incarnation.first(C));
    configuration.voters.add(Incarnation.first(C));
    MemberChangeDriver driver = driver();
    leadership.lead(2);
    wake(driver);

    assertThat(configuration.changes).isEmpty();
    assertSettled(true);
  }

  @Test
  void wake_removeAnother_isSettled() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    begin(new MemberChange.Remove(B));

    assertThat(configuration.changes).containsExactly("-b");
    assertSettled(true);
    assertThat(holder.table().removed()).containsExactly(B);
  }

  @Test
  void wake_demote_becomesALearnerAfterLosingItsVote() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    begin(new MemberChange.Demote(B));
    procedures.advance(Duration.ofSeconds(1));

    assertThat(configuration.changes).containsExactly("-b", "+b?");
    assertSettled(true);
  }

  @Test
  void wake_forget_isRemovedButMayRejoin() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    begin(new MemberChange.Forget(B));

    assertThat(configuration.changes).containsExactly("-b");
    assertSettled(true);
    assertThat(holder.table().removed()).isEmpty();
  }

  @Test
  void wake_removeSelf_transfersLeadershipAndRemovesItselfOnlyIfThatFails() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    begin(new MemberChange.Remove(A));
    assertThat(transfers).isEqualTo(1);
    assertThat(configuration.changes).isEmpty();

    procedures.advance(Duration.ofSeconds(10));
    assertThat(transfers).isEqualTo(3);
    assertThat(configuration.changes).containsExactly("-a");
  }

  @Test
  void wake_removeSelfAndLeaderChanges_isLeftToTheNewLeader() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    begin(new MemberChange.Remove(A));
    leadership.follow(B, 2);
    procedures.advance(Duration.ofSeconds(10));

    assertThat(configuration.changes).isEmpty();
    assertThat(holder.table().pending()).isPresent();
  }

  @Test
  void wake_configurationIsBusy_isRetried() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    configuration.results.addAll(List.of(Result.BUSY, Result.LOST));
    begin(new MemberChange.Remove(B));
    assertThat(holder.table().pending()).isPresent();

    procedures.advance(Duration.ofSeconds(1));
    assertThat(configuration.changes).containsExactly("-b", "-b", "-b");
    assertSettled(true);
  }

  @Test
  void wake_stepThrows_isRetried() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    configuration.voters.remove(Incarnation.first(B));
    isOutOfMemory = true;
    begin(new MemberChange.Remove(B));
    assertThat(holder.table().pending()).isPresent();

    procedures.advance(Duration.ofSeconds(1));
    assertSettled(true);
  }

  @Test
  void close_stopsRetrying() {
    bootstrap();
    leadership.lead(1);
    MemberChangeDriver _ = driver();
    configuration.results.add(Result.BUSY);
    begin(new MemberChange.Remove(B));
    procedures.get().close();
    procedures.advance(Duration.ofSeconds(10));

    assertThat(configuration.changes).containsExactly("-b");
  }

  /** Why ReadIndex remains correct while the voters change. */
  @Test
  void oneVoterMoreOrLess_everyTwoQuorumsShareAMember() {
    for (int before = 1; before <= 9; before++) {
      int after = before + 1;
      int smaller = before / 2 + 1;
      int larger = after / 2 + 1;
      // The smaller cluster is a subset of the larger one, so two disjoint quorums would need more
      // members than exist.
      assertThat(smaller + larger).as("%d and %d", before, after).isGreaterThan(after);
    }
  }
}
