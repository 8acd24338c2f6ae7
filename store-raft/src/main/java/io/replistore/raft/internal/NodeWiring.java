package io.replistore.raft.internal;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.control.ControlPlane;
import io.replistore.raft.internal.control.bootstrap.NodeLauncher;
import io.replistore.raft.internal.control.loop.MemberBase;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.apply.RaftStateMachine;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.data.snapshot.RejectedSnapshots;
import io.replistore.raft.internal.data.snapshot.SnapshotReads;
import io.replistore.raft.internal.data.space.SpaceGuard;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.commit.HistoryGuard;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.internal.io.rpc.MemberConnections;
import io.replistore.raft.internal.io.rpc.RaftRpcClient;

/** Creates a Raft node, connects it to the other components of its member, and disconnects it. */
record NodeWiring(
    MemberContext context,
    MemberBase base,
    MemberNode node,
    RequestServices requests,
    MemberSnapshots snapshots,
    SnapshotReads snapshotReads,
    SpaceGuard space,
    AdaptiveElectionTimeout electionTimeout,
    ClusterIdGuard clusterId,
    ControlPlane control,
    MemberConnections connections,
    RaftStateMachine.Listener listener)
    implements NodeLauncher.Wiring {
  @Override
  public void connect(JRaftNode started) {
    connections.connect(started);
    snapshots.counts().onStarted();
    requests.connect(started);
    started.progress().whenApplied(requests::onApplied);
    // A snapshot covers the node's applied index, which the node updates after each batch.
    started.progress().whenApplied(snapshots::check);
    RejectedSnapshots.follow(started, snapshotReads, control.replication()::transfer);
    node.onStarted(started);
  }

  @Override
  public JRaftNode start() {
    LocalState state = base.state();
    RaftRpcClient client = connections.client(electionTimeout, state.timings());
    RaftStateMachine machine =
        new RaftStateMachine(
            state.machine(),
            context.leadership(),
            requests.proposer().awaited(),
            base.threads().completer(),
            snapshotReads,
            snapshots.counts(),
            state.timings(),
            listener);
    GuardedNode created = requests.newNode(electionTimeout);
    try {
      return JRaftNode.start(
          context,
          machine,
          state.machine().appliedIndex(),
          created,
          new JRaftNode.Environment(
              base.disk(),
              base.environment().gate(),
              client,
              client::sendNotice,
              loaded -> onLoaded(loaded, created, client),
              node.logListener()));
    } catch (CorruptionException | InternalErrorException e) {
      // The state may have the root cause. The node only reports that it did not start.
      StoreException cause = context.lifecycle().availability().failure();
      throw cause == null ? e : cause;
    }
  }

  @Override
  public void withdraw(JRaftNode started) {
    connections.disconnect();
    requests.connect(null);
    node.onWithdrawn();
    started.close();
    snapshots.counts().onStopped();
  }

  /** Rejects peers first, because a request fails in a node that is partly shut down. */
  @Override
  public void end(JRaftNode started) {
    connections.disconnect();
    // The node waits for a snapshot that is being saved or loaded.
    snapshotReads.close();
    started.close();
    node.awaitSync();
    snapshots.record(started.durableIndexAtClose());
  }

  /** Makes a starting node resume from this member's applied index. */
  private void onLoaded(NodeProgress loaded, GuardedNode created, RaftRpcClient client) {
    LocalState state = base.state();
    HistoryGuard history =
        new HistoryGuard(
            () -> AppliedEntry.of(state.store().meta()),
            loaded,
            created::currentTerm,
            listener::onFailure);
    created.guardHistory(history);
    created.guardSpace(space::admitsEntries, space::onEntries);
    created.refreshSnapshotsBy(snapshots::refresh);
    created.fitness().reportOwn(() -> node.fitness().now().nanos());
    client.guardHistory(history);
    client.observeHeartbeats((from, response) -> {
      created.fitness().onResponse(from, response);
      created.promises().onHeartbeatResponse(from, response);
      control.onHeartbeatResponse();
    });
    clusterId.onLoaded(
        loaded.bootstrapLog(created::currentTerm, base.disk().baseIndex()),
        !context.members().founders().isEmpty());
    long skipped =
        loaded.skipApplied(state.machine().appliedIndex(), state.machine().appliedTerm());
    loaded.awaitCommits();
    snapshots.onLoaded(loaded, skipped);
    loaded.replayCommitted(node.marks());
  }
}
