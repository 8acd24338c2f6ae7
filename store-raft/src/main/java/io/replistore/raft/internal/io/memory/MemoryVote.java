package io.replistore.raft.internal.io.memory;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;

/** The term and the vote of a node. They stay when the node is closed. */
final class MemoryVote {
  private volatile Vote newest = new Vote(0, PeerId.emptyPeer());
  private volatile Vote synced = newest;

  /** A node's vote in a term; an empty peer if it has not voted. Immutable. */
  private record Vote(long term, PeerId peer) {}

  /** The storage for a node. A new vote survives a crash only if {@code sync} is set. */
  RaftMetaStorage storage(boolean sync) {
    return new Storage(sync);
  }

  /** Simulates a crash: restores the last synced vote. Called when the node has ended. */
  void loseUnsynced() {
    newest = synced;
  }

  private final class Storage implements RaftMetaStorage {
    private final boolean sync;

    Storage(boolean sync) {
      this.sync = sync;
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
      return true;
    }

    @Override
    public void shutdown() {
      // The vote stays.
    }

    @Override
    public boolean setTerm(long term) {
      return setTermAndVotedFor(term, getVotedFor());
    }

    @Override
    public long getTerm() {
      return newest.term();
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
      return setTermAndVotedFor(getTerm(), peer);
    }

    @Override
    public PeerId getVotedFor() {
      return newest.peer().copy();
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId peer) {
      newest = new Vote(term, peer.copy());
      if (sync) {
        synced = newest;
      }
      return true;
    }
  }
}
