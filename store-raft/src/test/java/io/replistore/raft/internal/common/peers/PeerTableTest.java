package io.replistore.raft.internal.common.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.wire.MemberSettings;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerTableTest {
  private static final MemberTable TABLE =
      MemberTable.EMPTY.begin(
          1,
          new MemberChange.Bootstrap(
              List.of(
                  new MemberEntry(MemberId.of("a"), "a:1", true),
                  new MemberEntry(MemberId.of("gone"), "gone:1", true)),
              7));

  private PeerTable peers = PeerTable.EMPTY;
  private long nanos;

  private static MemberSettings settings(String name, String address) {
    return new MemberSettings(
        MemberId.of(name), address, "", 3, Duration.ofMinutes(15), false, false);
  }

  private void announce(String... names) {
    List.of(names)
        .forEach(name -> peers = peers.withAnnouncement(settings(name, name + ":1"), TABLE, nanos));
  }

  private void prune(MemberTable table) {
    peers = peers.pruned(table, Set.of(), OptionalLong.of(8), nanos);
  }

  private List<String> newcomers(MemberTable table) {
    return peers.newcomers(table).stream().map(one -> one.member().name()).toList();
  }

  @Test
  void newcomers_excludeCurrentAndRemovedMembers() {
    announce("a", "c", "gone", "b");

    MemberTable removed =
        TABLE.begin(2, new MemberChange.Remove(MemberId.of("gone"))).settle(2, true);
    assertThat(newcomers(removed)).containsExactly("c", "b");
  }

  @Test
  void newcomers_forgottenMember_isIncludedWhenItReportsAgain() {
    announce("gone", "b");
    MemberTable table =
        TABLE.begin(2, new MemberChange.Forget(MemberId.of("gone"))).settle(2, true);

    assertThat(newcomers(table)).as("it may be closed").containsExactly("b");
    peers = peers.withAnnouncement(settings("gone", "gone:1"), table, nanos);
    assertThat(newcomers(table)).containsExactly("gone", "b");
  }

  @Test
  void newcomers_admittedAndThenForgotten_isExcluded() {
    announce("b");
    MemberTable with =
        TABLE.begin(2, new MemberChange.AddLearner(MemberId.of("b"), "b:1")).settle(2, true);
    prune(with);

    assertThat(newcomers(with.begin(3, new MemberChange.Forget(MemberId.of("b"))).settle(3, true)))
        .isEmpty();
  }

  @Test
  void newcomers_stopsReporting_isForgotten() {
    announce("a", "b");
    nanos = 9;
    announce("c");
    prune(TABLE);

    assertThat(newcomers(TABLE)).containsExactly("c");
    assertThat(peers.get(MemberId.of("a")).settings()).as("a member").isPresent();
  }

  @Test
  void withSighting_notFound_comesLastAndCountsOnlyForThatAddress() {
    announce("b", "c");
    MemberId b = MemberId.of("b");

    peers = peers.withSighting(b, new Peer.Sighting("b:1", Presence.ABSENT));

    assertThat(newcomers(TABLE)).containsExactly("c", "b");
    assertThat(peers.get(b).presenceAt("b:1")).isEqualTo(Presence.ABSENT);
    assertThat(peers.get(b).presenceAt("elsewhere:1")).isEqualTo(Presence.UNKNOWN);
  }

  @Test
  void pruned_notTheLeader_dropsAllAnnouncements() {
    announce("a", "b");

    peers = peers.pruned(TABLE, Set.of(), OptionalLong.empty(), nanos);

    assertThat(newcomers(TABLE)).isEmpty();
    assertThat(peers.get(MemberId.of("a")).settings()).isEmpty();
  }
}
