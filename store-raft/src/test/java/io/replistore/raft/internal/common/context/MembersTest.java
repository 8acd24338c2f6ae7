package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The addresses that a member and its peers have for each other. */
class MembersTest {
  private static final MemberId SELF = MemberId.of("a");

  private final Members members = new Members("c", SELF, Map.of(SELF, "host-1:7400"));

  @Test
  void otherAddress_beforeThereIsATable_isEmpty() {
    assertThat(members.otherAddress()).isEmpty();
  }

  @Test
  void otherAddress_asConfigured_isEmpty() {
    members.follow(tableWith("host-1:7400"));

    assertThat(members.otherAddress()).isEmpty();
  }

  @Test
  void otherAddress_memberHasMoved_isTheAddressKnownToPeers() {
    members.follow(tableWith("host-0:7400"));

    assertThat(members.otherAddress()).contains("host-0:7400");
  }

  private static MemberTableHolder tableWith(String address) {
    MemberEntry entry = new MemberEntry(SELF, address, true);
    return new MemberTableHolder(
        new MemberTable(List.of(entry), Set.of(), Optional.empty(), List.of()));
  }
}
