package io.replistore.raft.internal.control;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.control.health.Readiness;
import io.replistore.raft.internal.control.membership.autopilot.SettingsReporter;
import io.replistore.raft.internal.control.view.AutopilotView;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Connects {@link Readiness} to the parts of a member that it observes. */
record ReadinessSources(
    LocalState state,
    MemberNode node,
    KnownPeers peers,
    MemberContext context,
    SettingsReporter reporter,
    AutopilotView autopilot,
    LongSupplier appliedByOthers)
    implements Readiness.Sources {
  @Override
  public @Nullable StoreException failure() {
    return context.lifecycle().availability().reportedFailure();
  }

  @Override
  public boolean isRepairing() {
    return context.lifecycle().availability().isRepairing();
  }

  @Override
  public boolean isSuspended() {
    return context.lifecycle().availability().isSuspended();
  }

  @Override
  public Set<Alarm> alarms() {
    return state.alarms();
  }

  @Override
  public LocalHealth explained(LocalHealth health) {
    return state.alarmSources().explained(health, alarms());
  }

  @Override
  public long appliedIndex() {
    return node.stateIndex();
  }

  @Override
  public long applySteps() {
    return node.applySteps();
  }

  @Override
  public long appliedElsewhere() {
    return appliedByOthers.getAsLong();
  }

  @Override
  public long lastIndex() {
    JRaftNode running = node.get();
    return running == null ? 0 : running.progress().lastIndex();
  }

  @Override
  public boolean leadsWithoutQuorumFor(Duration duration) {
    JRaftNode running = node.get();
    // A node cannot step down while a thread that waits for the disk holds the node's lock.
    return running != null
        && !running.followers().hasQuorumWithin(duration)
        && running.node().leadingTerm() != 0;
  }

  @Override
  public boolean isWaiting() {
    return reporter.isWaiting();
  }

  @Override
  public Set<MemberId> withData() {
    return peers.withData();
  }

  @Override
  public boolean isRejected() {
    return peers
        .foreignPeers()
        .or(peers::unsupportedPeers)
        .or(context::handshakeFailure)
        .isPresent();
  }

  @Override
  public CompletableFuture<AutopilotStatus> autopilotStatus() {
    return autopilot.query();
  }
}
