package io.replistore.raft.internal.data.propose;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.CompactResult;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A proposer with a fake log, network and clock. */
public final class ProposerFixture {
  static final MemberId SELF = MemberId.of("a");
  static final MemberId OTHER = MemberId.of("b");
  static final MemberId THIRD = MemberId.of("c");
  static final Command COMMAND = new Command.Compact(5);
  public static final Duration TIMEOUT = Duration.ofSeconds(5);
  static final Outcome OUTCOME = outcomeAt(FakeContext.REVISION);

  static Outcome outcomeAt(long revision) {
    return new Outcome.Done(
        new CompactResult(new Header(OTHER, Revision.of(revision), new Term(1))));
  }

  /** The log index at the time a command is created. */
  static final long COMMITTED = 40;

  public final FakeContext context =
      new FakeContext(new Members("c", SELF, Map.of(SELF, "h:1", OTHER, "h:2", THIRD, "h:3")));
  final ManualTicker ticker = context.ticker;
  public final LeaderTracker leadership = context.leadership;
  public final FakePort port = new FakePort();
  final FakeCalls calls = context.calls;

  /** A proposer with capacity for two commands. */
  public final RaftProposer proposer = newProposer(2);

  RaftProposer newProposer(int pendingMax) {
    StoreLimits limits = StoreLimits.builder().pendingRequestsMax(pendingMax).build();
    return new RaftProposer(
        context.with(config -> config.limits(limits)),
        port,
        new NoClock(),
        () -> COMMITTED,
        context.readYourWrites());
  }

  /** A proposer with capacity for many small commands and {@code pendingBytesMax} of large ones. */
  RaftProposer newProposerOfBytes(long pendingBytesMax) {
    return new RaftProposer(
        context.with(config -> config),
        port,
        new NoClock(),
        () -> COMMITTED,
        context.readYourWrites(),
        pendingBytesMax);
  }

  CompletableFuture<Outcome> propose() {
    return proposer.propose(new Proposal(COMMAND, TIMEOUT));
  }

  /** Fills the proposer to capacity. */
  void proposeTwo() {
    CompletableFuture<Outcome> _ = propose();
    CompletableFuture<Outcome> _ = propose();
  }
}
