package io.replistore.raft.internal.io.jraft.election;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.timer.AdaptiveElectionTimeout;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * What followers add to their responses to heartbeats: their {@link LeaderFitness}, and the
 * <em>stranded</em> voters, which keep asking them for pre-votes because the leader does not reach
 * those voters. A response without these {@link RaftExtensions} means no delay and no such voter.
 * Any thread.
 */
public final class FitnessReports {
  private final AdaptiveElectionTimeout electionTimeout;
  private final Map<MemberId, Report> reports = new ConcurrentHashMap<>();

  /**
   * When each voter last asked this member for a pre-vote, or was reported to have asked a
   * follower.
   */
  private final Map<MemberId, Long> strandedNanos = new ConcurrentHashMap<>();

  private volatile LongSupplier ownDelayNanos = () -> 0;

  /** When this member last exchanged a heartbeat, as a follower or as the leader. */
  private volatile long heartbeatNanos;

  private record Report(long term, long delayNanos) {
    static final Report NONE = new Report(0, 0);
  }

  public FitnessReports(AdaptiveElectionTimeout electionTimeout) {
    this.electionTimeout = electionTimeout;
    heartbeatNanos = electionTimeout.now();
  }

  /** Reports {@code delayNanos} to the leader, and campaigns late while that delay is long. */
  public void reportOwn(LongSupplier delayNanos) {
    ownDelayNanos = delayNanos;
  }

  long ownNanos() {
    return ownDelayNanos.getAsLong();
  }

  /** See {@link ElectionRules.Voter#heartbeatsOverdue}. */
  long heartbeatsOverdue() {
    Duration silence = Duration.ofNanos(electionTimeout.now() - heartbeatNanos);
    return silence.minus(electionTimeout.timeout()).dividedBy(electionTimeout.heartbeatInterval());
  }

  void onPreVoteRequest(MemberId candidate) {
    strandedNanos.put(candidate, electionTimeout.now());
  }

  /**
   * Whether {@code voter} runs without a leader, and reaches this member or one of its followers.
   */
  public boolean isStranded(MemberId voter) {
    Long nanos = strandedNanos.get(voter);
    // A voter without a leader asks once per timeout and its jitter.
    return nanos != null && electionTimeout.now() - nanos < 2 * electionTimeout.timeout().toNanos();
  }

  /** Adds this member's report to its response to a heartbeat. */
  public Message addOwn(Message response) {
    heartbeatNanos = electionTimeout.now();
    long delayNanos = ownDelayNanos.getAsLong();
    if (delayNanos == 0 && strandedNanos.isEmpty()) {
      return response;
    }
    strandedNanos.keySet().removeIf(voter -> !isStranded(voter));
    List<String> stranded = strandedNanos.keySet().stream().map(MemberId::name).toList();
    return RaftExtensions.STRANDED.addTo(
        RaftExtensions.DELAY.addTo(response, delayNanos), stranded);
  }

  /** Called with each response to a heartbeat of this leader, before the node handles it. */
  public void onResponse(MemberId member, Message response) {
    heartbeatNanos = electionTimeout.now();
    List<Long> found = RaftExtensions.DELAY.numbersIn(response);
    long term = response instanceof AppendEntriesResponse appended ? appended.getTerm() : 0;
    reports.put(member, new Report(term, found.isEmpty() ? 0 : Math.max(0, found.getFirst())));
    for (String name : RaftExtensions.STRANDED.textsIn(response)) {
      onPreVoteRequest(MemberId.of(name));
    }
  }

  public long nanosOf(MemberId member) {
    return reports.getOrDefault(member, Report.NONE).delayNanos();
  }

  /** Until then, the leader of {@code term} knows no delay of {@code member}, or an old one. */
  public boolean hasReported(MemberId member, long term) {
    return reports.getOrDefault(member, Report.NONE).term() == term;
  }
}
