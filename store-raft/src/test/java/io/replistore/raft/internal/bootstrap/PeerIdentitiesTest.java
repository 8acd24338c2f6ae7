package io.replistore.raft.internal.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.memory.MemoryDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What member a, which leads, knows of the others. */
class PeerIdentitiesTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");

  /** An upgraded member whose cluster has no id yet. */
  private static final MessageHeader UPGRADED =
      new MessageHeader(ClusterId.NONE, true, Incarnation.FIRST, 0);

  private final ManualTicker ticker = new ManualTicker();

  private final Members members = new Members("orders", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));

  private final PeerIdentities others =
      new PeerIdentities(members, new ClusterIdGuard(new MemoryDisk(Path.of("unused"))), ticker);

  /** The table of a cluster that an older release has founded. */
  private final MemberTable table =
      MemberTable.EMPTY.begin(
          1,
          new MemberChange.Bootstrap(
              List.of(
                  new MemberEntry(A, "h:1", true),
                  new MemberEntry(B, "h:2", true),
                  new MemberEntry(C, "h:3", true))));

  @Test
  void mayVoteForEmpty_olderMembers_onlyOnceAllOfThemHaveCampaignedWithoutEntries() {
    others.onOlderRelease(B);
    assertThat(others.mayVoteForEmpty(B)).isTrue();

    others.onOlderRelease(C);
    assertThat(others.mayVoteForEmpty(B)).as("c may have data").isFalse();
    assertThat(others.mayVoteForEmpty(C)).isTrue();

    ticker.advance(Duration.ofMinutes(1));
    assertThat(others.mayVoteForEmpty(B)).as("c may have data by now").isFalse();
  }

  /** It could not read the command that brings the id, and would stop. */
  @Test
  void idFor_memberOfAnOlderReleaseQueries_waitsForItsUpgrade() {
    others.onHeader(B, UPGRADED, Optional.empty());
    others.onOlderRelease(C);

    others.onQuestion(C, null);
    assertThat(others.idFor(table)).isEmpty();

    others.onQuestion(C, UPGRADED);
    assertThat(others.idFor(table)).isPresent();
  }

  /** Meanwhile a member may have gone back to the older release, which only its leader knows. */
  @Test
  void idFor_respondsFromBeforeItLed_queriesAgain() {
    others.onHeader(B, UPGRADED, Optional.empty());
    others.onHeader(C, UPGRADED, Optional.empty());
    ticker.advance(Duration.ofMillis(1));

    others.onLeading();
    others.onHeader(B, UPGRADED, Optional.empty());
    assertThat(others.idFor(table)).isEmpty();

    others.onHeader(C, UPGRADED, Optional.empty());
    assertThat(others.idFor(table)).isPresent();
  }

  /** It does not say that it has entries, but votes. */
  @Test
  void withData_memberOfAnOlderRelease_canElectALeader() {
    others.onOlderRelease(B);

    assertThat(others.withData()).containsExactly(B);
  }

  @Test
  void explain_emptyMember_suggestsRecoveryOnlyIfNoReachableMemberHasData() {
    members.begin(Incarnation.FIRST + 1);

    others.onHeader(B, UPGRADED, Optional.empty());
    assertThat(MissingQuorum.explain(members, others, false).orElseThrow())
        .endsWith("[b]")
        .doesNotContain("RaftRecovery");

    others.onSilence(B);
    assertThat(MissingQuorum.explain(members, others, false).orElseThrow())
        .contains("RaftRecovery");
  }
}
