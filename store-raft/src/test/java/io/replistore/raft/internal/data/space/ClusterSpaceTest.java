package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.SpaceReport;
import io.replistore.raft.internal.common.wire.SpaceReport.Level;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterSpaceTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId LEARNER = MemberId.of("l");
  private static final long LIMIT = 100;

  @Test
  void voterFilledByTheStore_blocksWritesWhileItResponds() {
    SpaceReport outgrown = report(A, Level.OUTGROWN);

    assertThat(cluster(Set.of(), outgrown).blockingVoter()).contains(outgrown);
    assertThat(cluster(Set.of(A), outgrown).blockingVoter()).isEmpty();
  }

  @Test
  void voterFilledByAnotherProgram_blocksWritesOnlyIfTheQuorumNeedsIt() {
    SpaceReport full = report(A, Level.FULL);

    assertThat(cluster(Set.of(), full).blockingVoter()).isEmpty();
    assertThat(cluster(Set.of(B), full).blockingVoter()).contains(full);
    assertThat(cluster(Set.of(), full, report(B, Level.FULL)).blockingVoter()).isPresent();
  }

  @Test
  void voterThatStillHasItsReserve_blocksWritesOnlyIfMostVotersAreFull() {
    SpaceReport crowded = report(A, Level.CROWDED);

    assertThat(cluster(Set.of(B), crowded).blockingVoter()).isEmpty();
    assertThat(cluster(Set.of(), crowded, report(B, Level.CROWDED)).blockingVoter()).isPresent();
    assertThat(PeerCall.SPACE.decodeRequest(PeerCall.SPACE.encodeRequest(crowded)))
        .isEqualTo(crowded);
  }

  @Test
  void fullLearnerAndSilentVoters_blockNoWrites() {
    assertThat(cluster(Set.of(A, B), report(LEARNER, Level.OUTGROWN)).blockingVoter()).isEmpty();
  }

  @Test
  void memberThatIsDown_limitsTheHistoryIfItVotesAndTheCurrentDataFits() {
    SpaceReport voter = report(A, Level.LIMITED);

    assertThat(cluster(Set.of(A), voter).stateBytesMax(1)).isEqualTo(LIMIT);
    assertThat(cluster(Set.of(A), voter).stateBytesMax(LIMIT)).isEqualTo(Space.UNLIMITED);
    assertThat(cluster(Set.of(LEARNER), report(LEARNER, Level.LIMITED)).stateBytesMax(1))
        .isEqualTo(Space.UNLIMITED);
  }

  @Test
  void memberForWhichNoSnapshotFits_getsOneMergeAndLimitsNoHistory() {
    ClusterSpace cluster =
        cluster(
            Set.of(), new SpaceReport(A, Level.LIMITED, false, 0, 0, Space.UNLIMITED, 0, 0, true));

    assertThat(cluster.isSnapshotNeeded(false)).isTrue();
    assertThat(cluster.isSnapshotNeeded(true)).isFalse();
    assertThat(cluster.stateBytesMax(1)).isEqualTo(Space.UNLIMITED);
  }

  @Test
  void report_isDecodedAsItWasEncoded() {
    SpaceReport report = new SpaceReport(A, Level.FULL, true, 1, 2, Space.UNLIMITED, 4, 5, true);

    assertThat(PeerCall.SPACE.decodeRequest(PeerCall.SPACE.encodeRequest(report)))
        .isEqualTo(report);
  }

  private static SpaceReport report(MemberId member, Level level) {
    return new SpaceReport(member, level, false, 0, 0, LIMIT, 0, 0, false);
  }

  private static ClusterSpace cluster(Set<MemberId> silent, SpaceReport... reports) {
    return new ClusterSpace(List.of(A, B, MemberId.of("c")), List.of(reports), silent);
  }
}
