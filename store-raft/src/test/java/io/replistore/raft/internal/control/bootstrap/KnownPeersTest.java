package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the leader, a, knows about its peers. */
class KnownPeersTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");

  /** An upgraded member whose cluster has no id yet. */
  private static final MessageHeader UPGRADED =
      new MessageHeader(ClusterId.NONE, true, Incarnation.FIRST, 0);

  private final ManualTicker ticker = new ManualTicker();

  private final Members members = new Members("orders", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));

  private final ClusterIdGuard guard = new ClusterIdGuard(new MemoryDisk(Path.of("unused")));
  private final KnownPeers peers =
      new KnownPeers(members, () -> guard.header(members), () -> {}, ticker);

  /** The member table of a cluster bootstrapped by an older release. */
  private final MemberTable table =
      MemberTable.EMPTY.begin(
          1,
          new MemberChange.Bootstrap(
              List.of(
                  new MemberEntry(A, "h:1", true),
                  new MemberEntry(B, "h:2", true),
                  new MemberEntry(C, "h:3", true))));

  @Test
  void mayCampaign_emptyBesideARejectedRelease_assumesThatItHasData() {
    peers.onUnsupported(B);

    assertThat(peers.mayCampaign()).isFalse();
  }

  @Test
  void unsupportedPeers_namesAMemberUntilItStopsOrIsUpgraded() {
    peers.onUnsupported(B);
    assertThat(peers.unsupportedPeers().orElseThrow()).startsWith("member b runs");

    peers.onSilence(B);
    assertThat(peers.unsupportedPeers()).isEmpty();
    assertThat(peers.get(B).isUnsupported()).as("it may restart with that release").isTrue();

    peers.onPolledBy(B, UPGRADED);
    assertThat(peers.get(B).isUnsupported()).isFalse();
  }

  @Test
  void onUnsupportedCaller_countsOnlyWhileThisMemberIsEmpty() {
    peers.onUnsupportedCaller("b");
    guard.onCommitted(1);
    peers.onUnsupportedCaller("c");

    assertThat(members.others()).filteredOn(id -> peers.get(id).isUnsupported()).containsOnly(B);
  }

  @Test
  void explain_emptyMember_suggestsRecoveryOnlyIfNoReachableMemberHasData() {
    members.begin(Incarnation.FIRST + 1);

    peers.onHeader(B, UPGRADED, Optional.empty());
    assertThat(MissingQuorum.explain(members, peers, 0, false).orElseThrow())
        .endsWith("[b]")
        .doesNotContain("RaftRecovery");

    peers.onSilence(B);
    assertThat(MissingQuorum.explain(members, peers, 0, false).orElseThrow())
        .contains("RaftRecovery");
  }

  @Test
  void explain_oldDataWithAnUncommittedId_neverAdvisesToDeleteIt() {
    members.follow(new MemberTableHolder(table));
    members.begin(Incarnation.FIRST);
    ClusterId offered = new ClusterId(6, false);
    KnownPeers migrating =
        new KnownPeers(members, () -> new MessageHeader(offered, true, 1, 0), () -> {}, ticker);
    migrating.onPolledBy(B, new MessageHeader(new ClusterId(7, true), true, 1, 0));

    assertThat(MissingQuorum.explain(members, migrating, 9, false).orElse(""))
        .doesNotContain("empty directory");
    assertThat(migrating.foreignPeers()).isPresent();
  }

  /** A restored member has its table before the other initial members have adopted the backup. */
  @Test
  void explain_majorityIsStillEmpty_reportsLostDataOnlyIfTheClusterHasRun() {
    members.follow(new MemberTableHolder(table));
    members.begin(Incarnation.FIRST);
    MessageHeader undecided = new MessageHeader(ClusterId.NONE, false, 0, 0);
    peers.onHeader(B, undecided, Optional.empty());
    peers.onHeader(C, undecided, Optional.empty());

    assertThat(MissingQuorum.explain(members, peers, 0, false)).isEmpty();

    guard.onCommitted(1);
    assertThat(MissingQuorum.explain(members, peers, 1, false).orElseThrow())
        .contains("has lost its data: [b, c]");
  }
}
