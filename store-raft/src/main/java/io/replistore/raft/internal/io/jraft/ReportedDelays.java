package io.replistore.raft.internal.io.jraft;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.shaded.protobuf.Message;
import io.replistore.raft.shaded.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@link LeaderFitness} of the other members, from their responses to this leader's heartbeats.
 * The delay is an unknown protobuf field, which older releases ignore. A response without that
 * field means no delay. Any thread.
 */
final class ReportedDelays {
  /** Follows the field of the cluster ID. */
  private static final int FIELD = 1_001;

  private final Map<MemberId, Long> delays = new ConcurrentHashMap<>();

  /** Adds {@code delayNanos} to the response to a heartbeat. */
  static Message tag(Message response, long delayNanos) {
    if (delayNanos == 0) {
      return response;
    }
    UnknownFieldSet.Field delay = UnknownFieldSet.Field.newBuilder().addVarint(delayNanos).build();
    return response.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, delay).build())
        .build();
  }

  void onResponse(MemberId member, Message response) {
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
