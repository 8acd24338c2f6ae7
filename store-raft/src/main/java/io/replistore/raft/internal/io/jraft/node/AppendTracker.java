package io.replistore.raft.internal.io.jraft.node;

import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.closure.ClosureQueue;
import io.replistore.raft.shaded.alipay.sofa.jraft.closure.TaskClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.BallotBoxOptions;
import java.util.List;

/**
 * Marks each proposal that is given a log index. A leader adds the closure of an entry to this
 * queue before appending the entry, so a proposal that fails without the mark is in no log.
 */
final class AppendTracker implements ClosureQueue {
  private final ClosureQueue queue;
  private final GuardedNode node;

  /** The index of the next entry. Only used under the lock of the ballot box. */
  private long nextIndex;

  private AppendTracker(ClosureQueue queue, GuardedNode node) {
    this.queue = queue;
    this.node = node;
  }

  /** Must be called before {@code node} can become the leader. */
  static void install(GuardedNode node) {
    BallotBox ballots = node.ballotBox();
    BallotBoxOptions options = ballots.options();
    options.setClosureQueue(new AppendTracker(options.getClosureQueue(), node));
    ballots.init(options);
  }

  @Override
  public void appendPendingClosure(Closure closure) {
    long index = nextIndex++;
    if (closure instanceof JRaftPort.ProposalClosure proposal) {
      proposal.markAppended();
      if (proposal.listener().wantsEarlyCommit()) {
        node.promiseWhenSynced(index);
      }
    }
    queue.appendPendingClosure(closure);
  }

  @Override
  public void clear() {
    node.promises().onStepDown();
    queue.clear();
  }

  @Override
  public void resetFirstIndex(long firstIndex) {
    nextIndex = firstIndex;
    queue.resetFirstIndex(firstIndex);
  }

  @Override
  public long popClosureUntil(long endIndex, List<Closure> closures) {
    return queue.popClosureUntil(endIndex, closures);
  }

  @Override
  public long popClosureUntil(long endIndex, List<Closure> closures, List<TaskClosure> tasks) {
    return queue.popClosureUntil(endIndex, closures, tasks);
  }
}
