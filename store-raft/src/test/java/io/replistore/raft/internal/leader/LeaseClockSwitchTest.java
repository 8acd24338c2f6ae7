package io.replistore.raft.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.UnavailableException;
import io.replistore.core.command.Command;
import io.replistore.raft.internal.context.Failure;
import io.replistore.raft.internal.propose.ProposerFixture;
import org.junit.jupiter.api.Test;

class LeaseClockSwitchTest {
  private final ProposerFixture fixture = new ProposerFixture();

  /** The clock logs any other exception with its stack trace. */
  @Test
  void expire_anotherTermHasBegun_failsWithAStoreException() {
    fixture.leadership.lead(4);
    LeaseClockSwitch.TermProposals proposals =
        new LeaseClockSwitch.TermProposals(fixture.proposer, 3, ProposerFixture.TIMEOUT);

    assertThat(Failure.of(proposals.propose(Command.noOp())))
        .isInstanceOf(UnavailableException.class);
  }
}
