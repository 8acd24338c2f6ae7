package io.replistore.raft.internal.data.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.raft.internal.common.context.Failure;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.data.propose.ProposerFixture;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LessorLifecycleTest {
  private static final LeaseId ID = LeaseId.of(1);

  private final ProposerFixture fixture = new ProposerFixture();
  private final FakeContext context = fixture.context;
  private final LessorLifecycle lifecycle =
      new LessorLifecycle(context.ticker, context.get().config());
  private final LocalState state =
      new LocalState(
          context.members.self(),
          StoreLimits.DEFAULT,
          new InMemoryStorage(),
          0,
          context.ticker,
          new StateThreads(Dispatcher.on(Runnable::run), Runnable::run),
          lifecycle.listener());

  @BeforeEach
  void grant() {
    state.machine().apply(List.of(new LogEntry(1, 1, new Command.LeaseGrant(ID, 60_000, 0), true)));
    lifecycle.follow(state, fixture.leadership, fixture.proposer);
  }

  @AfterEach
  void close() {
    lifecycle.close();
    state.close();
  }

  private CompletableFuture<Lease> renewAfterLeadingAgain(long term) {
    fixture.leadership.lead(3);
    fixture.leadership.stopLeading();
    fixture.leadership.lead(term);
    return lifecycle
        .authority(state, fixture.leadership, Runnable::run)
        .keepAlive(ID, ProposerFixture.TIMEOUT);
  }

  /** An expiry from before the transfer may still commit. */
  @Test
  void renew_afterAnAbortedTransfer_waitsForAWrite() {
    CompletableFuture<Lease> renewal = renewAfterLeadingAgain(3);
    assertThat(renewal).isNotDone();
    assertThat(fixture.port.proposals).hasSize(1);

    fixture
        .port
        .lastProposal()
        .applied(state.machine().apply(List.of(new LogEntry(2, 3, Command.noOp(), true))).get(0));

    assertThat(renewal).isCompleted();
  }

  @Test
  void renew_inANewTerm_needsNoWrite() {
    assertThat(renewAfterLeadingAgain(4)).isCompleted();
    assertThat(fixture.port.proposals).isEmpty();
  }

  /** The lessor logs any other exception with its stack trace. */
  @Test
  void expire_anotherTermHasBegun_failsWithAStoreException() {
    fixture.leadership.lead(4);
    LessorLifecycle.TermProposals proposals =
        new LessorLifecycle.TermProposals(fixture.proposer, 3, ProposerFixture.TIMEOUT);

    assertThat(Failure.of(proposals.propose(Command.noOp())))
        .isInstanceOf(UnavailableException.class);
  }
}
