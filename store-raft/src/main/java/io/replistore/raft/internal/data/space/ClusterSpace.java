package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.SpaceReport;
import io.replistore.raft.internal.common.wire.SpaceReport.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last known state of the members' volumes, and the rule that follows from it for the whole
 * cluster.
 *
 * @param reports the last report of each member, including this one
 * @param silent the members that did not respond to the last exchange
 */
record ClusterSpace(List<MemberId> voters, List<SpaceReport> reports, Set<MemberId> silent) {
  static final ClusterSpace UNKNOWN = new ClusterSpace(List.of(), List.of(), Set.of());

  /**
   * The voter because of which the cluster must reject writes that need space: one whose volume the
   * store itself has filled, one of so many that the rest are no majority, or one that has no space
   * for writes although the running voters need it for their quorum.
   */
  Optional<SpaceReport> blockingVoter() {
    List<SpaceReport> full = fullVoters();
    int half = voters.size() / 2;
    boolean areMostFull = voters.size() - full.size() <= half;
    long running = voters.stream().filter(voter -> !silent.contains(voter)).count();
    long exhausted = full.stream().filter(voter -> voter.level() != Level.CROWDED).count();
    return full.stream()
        .filter(voter ->
            voter.level() == Level.OUTGROWN
                || (voter.level() == Level.FULL && running - exhausted <= half)
                || areMostFull)
        .min(Comparator.comparing(SpaceReport::isReclaiming));
  }

  List<SpaceReport> fullVoters() {
    return responding()
        .filter(report -> voters.contains(report.member()) && report.level().isFull())
        .toList();
  }

  /**
   * The smallest limit among the members that cannot compact the history themselves: those that
   * wait for a snapshot, and voters that are down. A limit below {@code currentBytes} is no reason
   * to give up history for a voter that may never return.
   */
  long stateBytesMax(long currentBytes) {
    Stream<SpaceReport> down =
        reports.stream()
            .filter(report -> silent.contains(report.member()) && voters.contains(report.member()))
            .filter(report -> report.stateBytesMax() > currentBytes);
    return Stream.concat(down, responding().filter(SpaceReport::needsSnapshot))
        .mapToLong(SpaceReport::stateBytesMax)
        .min()
        .orElse(Space.UNLIMITED);
  }

  /**
   * A member that expects no snapshot to fit sets no limit. A merge may still correct that
   * estimate.
   */
  boolean isSnapshotNeeded(boolean isMerged) {
    return responding()
        .filter(SpaceReport::needsSnapshot)
        .anyMatch(report -> !isMerged || report.stateBytesMax() != Space.UNLIMITED);
  }

  Optional<SpaceReport> reportOf(@Nullable MemberId member) {
    return responding().filter(report -> report.member().equals(member)).findAny();
  }

  private Stream<SpaceReport> responding() {
    return reports.stream().filter(report -> !silent.contains(report.member()));
  }
}
