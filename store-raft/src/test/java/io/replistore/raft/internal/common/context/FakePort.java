package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.wire.CommitPoint;
import java.util.ArrayList;
import java.util.List;

/** A Raft node whose responses the test controls. */
public final class FakePort implements RaftPort {
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Proposed(byte[] command, long term, EntryListener listener) {
    public void applied(Outcome... outcomes) {
      listener.onApplied(List.of(outcomes));
    }
  }

  public final List<Proposed> proposals = new ArrayList<>();
  public final List<ReadListener> rounds = new ArrayList<>();
  public final List<ReadListener> confirmations = new ArrayList<>();

  @Override
  public void propose(byte[] entry, long term, EntryListener listener) {
    proposals.add(new Proposed(entry, term, listener));
  }

  /** Proposes an entry with arbitrary content. */
  public void proposeSomething() {
    propose(new byte[0], 1, null);
  }

  @Override
  public void readIndex(ReadListener listener) {
    rounds.add(listener);
  }

  @Override
  public void confirmLeader(long term, ReadListener listener) {
    confirmations.add(listener);
  }

  /** The members that were sent the commit index. */
  public final List<MemberId> reported = new ArrayList<>();

  @Override
  public void announceCommit(MemberId member, CommitPoint entry) {
    reported.add(member);
  }

  /** What responses to forwarded writes have reported as committed. */
  public final List<CommitPoint> commits = new ArrayList<>();

  @Override
  public void commit(CommitPoint commit) {
    commits.add(commit);
  }

  public boolean leading;
  public long committed;
  public long applied;

  @Override
  public boolean isLeading() {
    return leading;
  }

  @Override
  public long leaderReadIndex() {
    return committed;
  }

  @Override
  public long appliedIndex() {
    return applied;
  }

  @Override
  public long proposedCount() {
    return proposals.size();
  }

  public Proposed lastProposal() {
    return proposals.get(proposals.size() - 1);
  }
}
