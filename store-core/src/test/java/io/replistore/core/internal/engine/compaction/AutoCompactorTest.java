package io.replistore.core.internal.engine.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A compaction that has become due on a follower, which may lead later. */
class AutoCompactorTest {
  private static final Duration BEFORE_NEXT_CHECK = Duration.ofMinutes(1);

  private final ManualTicker ticker = new ManualTicker();
  private final LocalState state = TestState.open(new InMemoryStorage(), ticker);
  private final List<Command> proposals = new ArrayList<>();
  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
  private boolean isLeader;
  private AutoCompactor compactor;

  @BeforeEach
  void startAsFollower() {
    writeUpTo(30);
    compactor =
        AutoCompactor.start(
            AutoCompaction.keepRevisions(10),
            state,
            proposal -> {
              proposals.add(proposal.command());
              return outcome;
            },
            () -> isLeader,
            Duration.ofSeconds(5));
    ticker.advance(BEFORE_NEXT_CHECK);
  }

  @AfterEach
  void close() {
    compactor.close();
    state.close();
  }

  @Test
  void newLeader_proposesItOnce() {
    assertThat(proposals).isEmpty();
    lead();
    assertThat(proposals).containsExactly(new Command.Compact(20));
  }

  @Test
  void compactedByAnotherMember_isDropped() {
    apply(new Command.Compact(20));
    lead();
    assertThat(proposals).isEmpty();
  }

  @Test
  void revisionsDiscardedByARepair_isDropped() {
    state.restartOn(InMemoryStorage::new);
    writeUpTo(25);
    lead();
    assertThat(proposals).isEmpty();
  }

  @Test
  void closed_isDropped() {
    compactor.close();
    lead();
    assertThat(proposals).isEmpty();
  }

  @Test
  void failedProposal_isRetriedAtTheNextCheck() {
    lead();
    outcome.completeExceptionally(new IndeterminateException("the leader has changed"));
    ticker.advance(Duration.ofMinutes(5));
    assertThat(proposals).containsExactly(new Command.Compact(20), new Command.Compact(20));
  }

  @Test
  void follower_raisesNoAlarm() {
    ticker.advance(Duration.ofHours(2));
    assertThat(state.alarms()).isEmpty();
  }

  @Test
  void proposalThatNeverEnds_raisesTheAlarm_untilAnotherLeaderCompacts() {
    lead();
    ticker.advance(Duration.ofMinutes(28));
    assertThat(state.alarms()).isEmpty();
    ticker.advance(Duration.ofMinutes(2));
    isLeader = false;
    ticker.advance(Duration.ofHours(1));
    assertThat(state.alarms()).containsExactly(Alarm.DUTY_OVERDUE);
    apply(new Command.Compact(15));
    ticker.advance(BEFORE_NEXT_CHECK);
    assertThat(state.alarms()).isEmpty();
  }

  @Test
  void failingProposals_areNamedInTheAlarm() {
    outcome.completeExceptionally(new IndeterminateException("the leader has changed"));
    lead();
    ticker.advance(Duration.ofMinutes(30));
    assertThat(state.duties().alarms().get(Alarm.DUTY_OVERDUE)).contains("the leader has changed");
  }

  private void lead() {
    isLeader = true;
    ticker.advance(BEFORE_NEXT_CHECK);
  }

  private void writeUpTo(long revision) {
    Bytes key = Bytes.utf8("key");
    while (state.store().revision() < revision) {
      apply(new Command.Put(new Op.Put(key, key, PutOptions.DEFAULT), 0));
    }
  }

  private void apply(Command command) {
    long index = state.machine().appliedIndex() + 1;
    state.machine().apply(List.of(new LogEntry(index, 1, command, true)));
  }
}
