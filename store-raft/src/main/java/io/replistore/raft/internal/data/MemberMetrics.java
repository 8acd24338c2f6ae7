package io.replistore.raft.internal.data;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.core.internal.engine.StoreEngine;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.transport.Network;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Collects a member's metrics. */
public final class MemberMetrics implements StoreEngine.Metrics {
  private final Members members;
  private final LeaderTracker leadership;
  private final LocalState state;
  private final RequestServices requests;
  private final MemberSnapshots snapshots;
  private final MemberNode node;
  private final Network network;
  private final AtomicLong leaderChanges = new AtomicLong();
  private final AtomicLong appliedEntries = new AtomicLong();

  /** The last leader that was known; apply thread only. */
  private @Nullable MemberId lastLeader;

  public MemberMetrics(
      MemberContext context,
      LocalState state,
      RequestServices requests,
      MemberSnapshots snapshots,
      MemberNode node,
      Network network) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.state = state;
    this.requests = requests;
    this.snapshots = snapshots;
    this.node = node;
    this.network = network;
    Runnable _ = leadership.addListener(this::onLeadership);
  }

  private void onLeadership(LeaderTracker.View view) {
    MemberId leader = view.leader();
    if (leader != null && !leader.equals(lastLeader)) {
      lastLeader = leader;
      leaderChanges.incrementAndGet();
    }
  }

  /** {@code entries} more entries were applied. */
  public void onApplied(long entries) {
    appliedEntries.addAndGet(entries);
  }

  @Override
  public StoreMetrics with(StoreEngine.Load load) {
    JRaftNode running = node.get();
    long applied = state.machine().appliedIndex();
    return new StoreMetrics(
        members.self(),
        Math.max(applied, node.committedIndex()),
        applied,
        appliedEntries.get(),
        leaderChanges.get(),
        requests.proposer().pendingCount(),
        load.readsForRevision() + requests.barrier().waitingCount(),
        load.watchers(),
        running != null && leadership.view().isLeading() ? lags(running) : Map.of(),
        log(running),
        snapshots.counts().read());
  }

  @Override
  public PeerTraffic peerTraffic() {
    return network.traffic();
  }

  @Override
  public long unfinishedSnapshotBytes() {
    return snapshots.unfinishedBytes();
  }

  private Map<MemberId, Long> lags(JRaftNode running) {
    Map<MemberId, Long> lags = new HashMap<>();
    for (Member member : members.all()) {
      if (!member.id().equals(members.self())) {
        lags.put(member.id(), running.followers().entriesMissingAt(member.id()));
      }
    }
    return lags;
  }

  private StoreMetrics.Log log(@Nullable JRaftNode running) {
    if (running == null) {
      return StoreMetrics.Log.NONE;
    }
    return new StoreMetrics.Log(
        running.progress().logEntries(), running.progress().lastIndex(), snapshots.logBytes());
  }
}
