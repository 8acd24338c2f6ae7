package io.replistore.raft.internal.io.jraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.common.leaderlease.VoteGuard;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HandoverTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private final FakeContext context =
      new FakeContext(new Members("c", A, Map.of(A, "h:1", B, "h:2")));
  private final VoteGuard guard = new VoteGuard(context.ticker, FakeContext.ELECTION_TIMEOUT);
  private final Handover handover =
      new Handover(
          context.get(),
          new LeaderLease(
              context.leadership,
              new FakePort(),
              context.ticker,
              FakeContext.ELECTION_TIMEOUT,
              true),
          Optional.of(guard));

  private boolean votes() {
    return guard.vote(() -> true, () -> false);
  }

  private void promise(long term) {
    boolean _ = guard.confirm(term, () -> true, response -> response);
  }

  @Test
  void release_asLeader_releasesAllVotePromises() {
    context.leadership.lead(3);
    promise(3);

    var _ = handover.release();

    assertThat(context.calls.last().kind()).isEqualTo(PeerCall.RELEASE);
    assertThat(context.calls.last().target()).isEqualTo(B);
    assertThat(votes()).isTrue();
  }

  @Test
  void release_leaderChangesMeanwhile_keepsPromisesToTheNewLeader() {
    context.leadership.lead(3);
    context.leadership.follow(B, 4);
    promise(4);

    assertThat(handover.release()).isCompleted();

    assertThat(context.calls.calls).isEmpty();
    assertThat(votes()).isFalse();
  }
}
