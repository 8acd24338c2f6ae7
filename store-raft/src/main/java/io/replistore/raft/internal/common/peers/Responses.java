package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an instance has responded since this member was opened. Silence takes none of it back, so a
 * member without data can decide from it.
 *
 * @param last its last header
 * @param state what that showed, to a member for which no cluster is a foreign one yet
 * @param isUnsupported whether it last responded as a release that this one rejects
 * @param wasEmpty whether it has ever responded without data
 * @param silences how many requests it has missed since its last response
 */
public record Responses(
    @Nullable MessageHeader last,
    PeerState state,
    boolean isUnsupported,
    boolean wasEmpty,
    int silences) {
  static final Responses NONE = new Responses(null, PeerState.SILENT, false, false, 0);

  /** The number of consecutive missed requests after which an instance is unreachable. */
  private static final int SILENCES = 3;

  private static final MessageHeader NO_CLUSTER = new MessageHeader(ClusterId.NONE, false, 0, 0);

  Responses with(MessageHeader header, Optional<MemberReport> report) {
    PeerState reported = PeerState.of(NO_CLUSTER, header, report);
    return new Responses(header, reported, false, wasEmpty || reported.isWithoutData(), 0);
  }

  Responses withUnsupportedRelease() {
    return new Responses(last, state, true, wasEmpty, 0);
  }

  Responses withSilence() {
    return new Responses(last, state, isUnsupported, wasEmpty, Math.min(SILENCES, silences + 1));
  }

  public boolean isUnreachable() {
    return silences == SILENCES;
  }

  /** Its header, if it responded to the last request with one. */
  public Optional<MessageHeader> current() {
    return Optional.ofNullable(silences > 0 || isUnsupported ? null : last);
  }

  /** Whether the instance last reported {@code id}, and knows that it is committed. */
  boolean isInCluster(ClusterId id) {
    return last != null && id.isCertain() && last.clusterId().equals(id);
  }

  /** Whether it belongs to a cluster that existed before this member began to bootstrap. */
  public boolean hasEarlierCluster() {
    return last != null
        && state.mayHaveData()
        && (last.hasJoined() || (last.clusterId().isCertain() && !wasEmpty));
  }

  /** Whether the instance cannot wait any longer, or has already begun to bootstrap. */
  public boolean needsLeader() {
    return last != null && (last.needsLeader() || last.incarnation() == Incarnation.FIRST);
  }
}
