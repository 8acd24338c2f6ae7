package io.replistore.raft.internal.control.membership.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the follower a reports to b. */
class AddressUpdatesTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private final Members members = new Members("c", A, Map.of(A, "h:1"));
  private final FakeContext context = new FakeContext(members);
  private final List<FakeCalls.Call> reported = context.calls.calls;

  /** Only a leader reads the table of peers. */
  private final AddressUpdates updates = new AddressUpdates(context.get(), null);

  private void tableHasThisMemberAt(String address) {
    List<MemberEntry> founders =
        List.of(new MemberEntry(A, address, true), new MemberEntry(B, "h:2", true));
    members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(founders, 5))));
  }

  private void assertNotified(String address) {
    assertThat(reported)
        .singleElement()
        .satisfies(call -> {
          assertThat(call.target()).isEqualTo(B);
          assertThat(RpcCodec.decodeAddress(call.payload())).isEqualTo(Map.entry(A, address));
        });
  }

  @Test
  void check_memberHasMoved_notifiesTheLeader() {
    tableHasThisMemberAt("old:1");
    context.leadership.follow(B, 1);

    updates.check();

    assertNotified("h:1");
  }

  @Test
  void check_leaderHasTheAddress_sendsNothing() {
    tableHasThisMemberAt("h:1");
    context.leadership.follow(B, 1);

    updates.check();

    assertThat(reported).isEmpty();
  }

  /** Peers may have dropped this address since the local table was written. */
  @Test
  void check_noLeader_notifiesAllPeers() {
    tableHasThisMemberAt("h:1");

    updates.check();

    assertNotified("h:1");
  }
}
