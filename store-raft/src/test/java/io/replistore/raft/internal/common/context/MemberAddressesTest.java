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

class MemberAddressesTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId OUTSIDER = MemberId.of("z");

  private final MemberTableHolder holder = new MemberTableHolder(MemberTable.EMPTY);
  private String table = "table:1";
  private final MemberAddresses addresses =
      new MemberAddresses(
          id -> id.equals(A) ? table : "",
          id -> id.equals(A) ? Optional.of(List.of("table:1", "config:1")) : Optional.empty());

  @Test
  void next_unknownMember_isEmpty() {
    assertThat(addresses.next(OUTSIDER)).isEmpty();
  }

  @Test
  void next_addressIsAvoided_isNeverTried_howeverItIsLearned() {
    addresses.avoid("table:1"::equals);
    addresses.onAnnounced(A, "table:1");
    addresses.onDiscovered(List.of("table:1"));

    assertThat(addresses.next(A)).contains("config:1");
    addresses.onMissed(A);
    assertThat(addresses.next(A)).contains("config:1");
  }

  @Test
  void next_notReached_triesAllInTurn() {
    assertThat(addresses.next(A)).contains("table:1");
    addresses.onMissed(A);
    assertThat(addresses.next(A)).contains("config:1");
    addresses.onMissed(A);
    assertThat(addresses.next(A)).contains("table:1");
  }

  @Test
  void next_memberHasReportedItsAddress_triesItFirst() {
    addresses.onMissed(A);
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.next(A)).contains("new:1");

    addresses.onMissed(A);
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.next(A))
        .as("it reports the unreachable address again")
        .contains("table:1");
  }

  @Test
  void next_reachedAtAnotherAddress_keepsUsingIt() {
    addresses.onMissed(A);
    addresses.onReached(A, "config:1");

    assertThat(addresses.next(A)).contains("config:1");
  }

  @Test
  void next_afterANamesake_leavesItsAddress_unlessTheTableAndTheConfigurationAgree() {
    addresses.onReached(A, "table:1");
    addresses.onTakenOver(A, "table:1", true);
    assertThat(addresses.next(A)).contains("table:1");

    addresses.onTakenOver(A, "table:1", false);
    assertThat(addresses.next(A)).contains("config:1");

    addresses.onReached(A, "config:1");
    addresses.onTakenOver(A, "config:1", true);
    assertThat(addresses.next(A)).contains("table:1");
    assertThat(addresses.moved(List.of(A))).isEmpty();

    addresses.onAnnounced(A, "new:1");
    addresses.onTakenOver(A, "table:1", false);
    assertThat(addresses.next(A)).contains("new:1");
  }

  @Test
  void moved_listsOnlyMembersReachedAtAnotherAddress() {
    assertThat(addresses.moved(List.of(A))).isEmpty();
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.moved(List.of(A))).as("reported but not reached").isEmpty();
    addresses.onReached(A, "new:1");
    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "new:1"));
    addresses.onMissed(A);
    assertThat(addresses.moved(List.of(A))).as("unreachable again").isEmpty();
    addresses.onReached(A, "table:1");
    assertThat(addresses.moved(List.of(A))).isEmpty();
  }

  @Test
  void moved_tableHasAFutureAddress_isTrusted() {
    addresses.onReached(A, "table:1");

    table = "next:1";

    assertThat(addresses.moved(List.of(A))).isEmpty();
  }

  /** The member has moved twice, and the entry for its first move is applied late. */
  @Test
  void moved_tableChangesToAnEarlierAddress_isDetected() {
    publish("first:1");
    MemberAddresses followed = follow();
    followed.onReached(A, "third:1");

    publish("second:1");

    assertThat(followed.moved(List.of(A))).containsExactly(Map.entry(A, "third:1"));
  }

  @Test
  void moved_futureAddressIsSetAfterAMoveWasRecorded_isTrusted() {
    publish("first:1");
    MemberAddresses followed = follow();
    followed.onReached(A, "second:1");
    publish("second:1");

    publish("future:1");

    assertThat(followed.moved(List.of(A))).isEmpty();
  }

  @Test
  void moved_futureAddressOfAMemberReachedBeforeThereWasATable_isTrusted() {
    MemberAddresses followed = follow();
    followed.onReached(A, "first:1");
    publish("first:1");

    publish("future:1");

    assertThat(followed.moved(List.of(A))).isEmpty();
  }

  private MemberAddresses follow() {
    Members members = new Members("c", A, Map.of(A, "config:1"));
    members.follow(holder);
    return members.addresses();
  }

  private void publish(String address) {
    List<MemberEntry> entries = List.of(new MemberEntry(A, address, true));
    holder.publish(new MemberTable(entries, Set.of(), Optional.empty(), List.of()));
  }

  /** The leader may not know the address yet. */
  @Test
  void rumours_memberHasReportedItsAddress_isForwardedUntilTheTableChanges() {
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.rumours(List.of(A))).containsExactly(Map.entry(A, "new:1"));
    table = "newer:1";
    assertThat(addresses.rumours(List.of(A))).isEmpty();
  }

  /** A member reaches its peers before it has applied the entries that contain the table. */
  @Test
  void moved_reachedBeforeThereWasATable_isDetected() {
    table = "";
    addresses.onReached(A, "new:1");
    table = "table:1";

    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "new:1"));
  }

  /** The leader may have reached it just before the table dropped its old address. */
  @Test
  void moved_tableHasDroppedTheAddress_isDetected() {
    addresses.onReached(A, "new:1");
    table = MemberAddresses.nowhere(A);
    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "new:1"));

    addresses.onReached(A, "table:1");
    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "table:1"));
  }

  @Test
  void moved_tableHasDroppedTheLastReachedAddress_isTrusted() {
    addresses.onReached(A, "table:1");

    table = MemberAddresses.nowhere(A);

    assertThat(addresses.moved(List.of(A))).isEmpty();
  }

  @Test
  void moved_toTheAddressOfAnUnreachableMember_invalidatesThatMembersAddress() {
    addresses.onReached(OUTSIDER, "table:1");
    assertThat(addresses.moved(List.of(A, OUTSIDER)))
        .as("both may still respond")
        .containsExactly(Map.entry(OUTSIDER, "table:1"));
    addresses.onMissed(A);
    assertThat(addresses.moved(List.of(A, OUTSIDER)))
        .containsExactly(Map.entry(A, "a.invalid.:1"), Map.entry(OUTSIDER, "table:1"));
  }
}
