package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.closure.ClosureQueueImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.Configuration;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.NodeId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.BallotBoxOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The patch to jraft's ballot box. */
class BallotBoxTest {
  private static final PeerId A = new PeerId("a", 1);
  private static final PeerId B = new PeerId("b", 1);
  private static final PeerId C = new PeerId("c", 1);

  private final AtomicBoolean isExhausted = new AtomicBoolean();

  @Test
  void commitAt_failsAfterShorteningTheQueue_laterVotesCountForTheRightEntry() {
    BallotBox ballots = withPendingEntries(2);
    ballots.commitAt(1, 2, A);
    isExhausted.set(true);
    assertThatThrownBy(() -> ballots.commitAt(1, 1, B)).isInstanceOf(OutOfMemoryError.class);

    ballots.commitAt(2, 2, C);

    assertThat(ballots.getLastCommittedIndex()).isEqualTo(2);
  }

  private BallotBox withPendingEntries(int count) {
    BallotBoxOptions options =
        new BallotBoxOptions() {
          /** Read for the debug line. */
          @Override
          public NodeId getNodeId() {
            if (isExhausted.getAndSet(false)) {
              throw new OutOfMemoryError("injected");
            }
            return new NodeId("ballots", A);
          }
        };
    options.setWaiter(Proxies.of(FSMCaller.class, null, (method, args) -> true));
    options.setClosureQueue(new ClosureQueueImpl("ballots"));
    BallotBox ballots = new BallotBox();
    assertThat(ballots.init(options) && ballots.resetPendingIndex(1)).isTrue();
    for (int i = 0; i < count; i++) {
      ballots.appendPendingTask(new Configuration(List.of(A, B, C)), null, null);
    }
    return ballots;
  }
}
