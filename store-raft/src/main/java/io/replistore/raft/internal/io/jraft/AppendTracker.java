package io.replistore.raft.internal.io.jraft;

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
record AppendTracker(ClosureQueue queue) implements ClosureQueue {
  /** Must be called before the node of {@code ballots} can become the leader. */
  static void install(BallotBox ballots) {
    BallotBoxOptions options = ballots.options();
    options.setClosureQueue(new AppendTracker(options.getClosureQueue()));
    ballots.init(options);
  }

  @Override
  public void appendPendingClosure(Closure closure) {
    if (closure instanceof JRaftPort.ProposalClosure proposal) {
      proposal.markAppended();
    }
    queue.appendPendingClosure(closure);
  }

  @Override
  public void clear() {
    queue.clear();
  }

  @Override
  public void resetFirstIndex(long firstIndex) {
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
