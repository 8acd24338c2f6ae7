package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the first readiness of a member while a voter is down that autopilot can do without.
 * An update that gives instances new names stops an old one for each new one that is ready, and the
 * old ones never return; so each must be replaced as a voter before the next is stopped.
 *
 * <p>It holds only members that autopilot can release: a learner, by replacing the voter, and a
 * voter among an even number, by removing it. An ordered start is therefore not blocked for good.
 */
final class ReplacementGate {
  private final RaftStoreConfig config;
  private final Members members;
  private final Supplier<CompletableFuture<AutopilotStatus>> leader;
  private volatile @Nullable AutopilotStatus last;

  ReplacementGate(MemberContext context, Supplier<CompletableFuture<AutopilotStatus>> leader) {
    this.config = context.config();
    this.members = context.members();
    this.leader = leader;
  }

  /** Asks the leader, which alone knows which voters respond. */
  void refresh() {
    if (applies()) {
      var _ = leader.get().thenAccept(response -> last = response);
    }
  }

  private boolean applies() {
    return config.voters().isPresent()
        && !config.neverVotes()
        && !members.table().isEmpty()
        && (!members.isVoter() || members.voters().size() % 2 == 0);
  }

  /** Whether the leader's response is still missing. */
  boolean isUndecided() {
    return applies() && last == null;
  }

  boolean isClosed() {
    AutopilotStatus known = last;
    if (!applies() || known == null) {
      return false;
    }
    long voters = known.members().stream().filter(Member::voter).count();
    boolean isAutopilotOn = known.targetVoters().isPresent() && known.pausedBy().isEmpty();
    return isAutopilotOn && known.failureTolerance() < (voters - 1) / 2;
  }
}
