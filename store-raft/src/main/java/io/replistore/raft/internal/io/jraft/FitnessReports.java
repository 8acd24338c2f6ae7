package io.replistore.raft.internal.io.jraft;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The {@link LeaderFitness} of the members, which followers add to their responses to heartbeats.
 * The delay is an unknown protobuf field, which older releases ignore. A response without that
 * field means no delay. Any thread.
 */
public final class FitnessReports {
  /** Follows the field of the cluster ID. */
  private static final int FIELD = 1_001;

  /** How long after its election timeout an unfit member campaigns, in heartbeat intervals. */
  private static final int LATE_CAMPAIGN_HEARTBEATS = 3 * AdaptiveElectionTimeout.HEARTBEATS;

  private final AdaptiveElectionTimeout electionTimeout;
  private final Map<MemberId, Long> delays = new ConcurrentHashMap<>();
  private volatile LongSupplier ownDelayNanos = () -> 0;

  /** When this member last exchanged a heartbeat, as a follower or as the leader. */
  private volatile long heartbeatNanos;

  FitnessReports(AdaptiveElectionTimeout electionTimeout) {
    this.electionTimeout = electionTimeout;
    heartbeatNanos = electionTimeout.now();
  }

  /** Reports {@code delayNanos} to the leader, and campaigns late while that delay is long. */
  public void reportOwn(LongSupplier delayNanos) {
    ownDelayNanos = delayNanos;
  }

  /** An unfit member campaigns only after the others have had their chance. */
  boolean leavesTheElectionToOthers() {
    Duration wait =
        electionTimeout
            .heartbeatInterval()
            .multipliedBy(LATE_CAMPAIGN_HEARTBEATS)
            .plus(electionTimeout.timeout());
    return ownDelayNanos.getAsLong() >= LeaderFitness.DOUBTFUL_NANOS
        && electionTimeout.now() - heartbeatNanos < wait.toNanos();
  }

  /** Adds this member's delay to its response to a heartbeat. */
  Message addOwn(Message response) {
    heartbeatNanos = electionTimeout.now();
    long delayNanos = ownDelayNanos.getAsLong();
    if (delayNanos == 0) {
      return response;
    }
    UnknownFieldSet.Field delay = UnknownFieldSet.Field.newBuilder().addVarint(delayNanos).build();
    return response.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, delay).build())
        .build();
  }

  /** Called with each response to a heartbeat of this leader, before the node handles it. */
  public void onResponse(MemberId member, Message response) {
    heartbeatNanos = electionTimeout.now();
    List<Long> found = response.getUnknownFields().getField(FIELD).getVarintList();
    if (found.isEmpty()) {
      delays.remove(member);
    } else {
      delays.put(member, Math.max(0, found.get(0)));
    }
  }

  long nanosOf(MemberId member) {
    return delays.getOrDefault(member, 0L);
  }
}
