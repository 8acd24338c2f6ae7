package io.replistore.raft.internal.bootstrap;

import io.replistore.core.members.Incarnation;
import io.replistore.raft.internal.peers.PeerState;
import io.replistore.raft.internal.wire.ClusterId;
import io.replistore.raft.internal.wire.MessageHeader;
import org.jspecify.annotations.Nullable;

/** The responses of one instance to a member that has no data. Not thread-safe. */
final class PeerRecord {
  /** The number of consecutive unanswered requests after which an instance is unreachable. */
  private static final int SILENCES = 3;

  private @Nullable MessageHeader last;
  private PeerState state = PeerState.SILENT;
  private boolean isOlderRelease;
  private boolean wasEmpty;
  private int silences;

  void onHeader(MessageHeader header, PeerState reported) {
    last = header;
    state = reported;
    isOlderRelease = false;
    wasEmpty |= reported.isWithoutData();
    silences = 0;
  }

  void onOlderRelease() {
    isOlderRelease = true;
    silences = 0;
  }

  void onSilence() {
    silences = Math.min(SILENCES, silences + 1);
  }

  boolean isSilent() {
    return silences == SILENCES;
  }

  /**
   * See {@link BootstrapReport#of}. Silence does not take back that an instance was ready, or had a
   * cluster's data.
   */
  BootstrapReport report(long base, boolean isBound) {
    BootstrapReport reported =
        last == null ? null : BootstrapReport.of(state, last, base, isBound, wasEmpty);
    if (isSilent() && reported != BootstrapReport.READY && reported != BootstrapReport.IN_CLUSTER) {
      return BootstrapReport.UNREACHABLE;
    }
    if (isOlderRelease) {
      return BootstrapReport.OLDER_RELEASE;
    }
    return reported == null ? BootstrapReport.UNKNOWN : reported;
  }

  /** Whether the instance last reported {@code id}, and knows that it is committed. */
  boolean isInCluster(ClusterId id) {
    return last != null && id.isCertain() && last.clusterId().equals(id);
  }

  /** Whether it belongs to a cluster that existed before this member began to bootstrap. */
  boolean hasEarlierCluster() {
    return last != null
        && state.mayHaveData()
        && (last.hasJoined() || (last.clusterId().isCertain() && !wasEmpty));
  }

  /** Whether the instance cannot wait any longer, or has already begun to bootstrap. */
  boolean needsLeader() {
    return last != null && (last.needsLeader() || last.incarnation() == Incarnation.FIRST);
  }
}
