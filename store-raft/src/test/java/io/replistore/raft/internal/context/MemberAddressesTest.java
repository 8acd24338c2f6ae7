package io.replistore.raft.internal.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.members.MemberTableHolder;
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
  void next_noMember_isNone() {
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
  void next_memberHasReportedWhereItIs_triesThereFirst() {
    addresses.onMissed(A);
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.next(A)).contains("new:1");

    addresses.onMissed(A);
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.next(A))
        .as("it says so again, though nobody is there")
        .contains("table:1");
  }

  @Test
  void next_reachedElsewhere_staysThere() {
    addresses.onMissed(A);
    addresses.onReached(A, "config:1");

    assertThat(addresses.next(A)).contains("config:1");
  }

  @Test
  void moved_onlyThoseThatResponseSomewhereElse() {
    assertThat(addresses.moved(List.of(A))).isEmpty();
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.moved(List.of(A))).as("only heard of").isEmpty();
    addresses.onReached(A, "new:1");
    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "new:1"));
    addresses.onMissed(A);
    assertThat(addresses.moved(List.of(A))).as("lost again").isEmpty();
    addresses.onReached(A, "table:1");
    assertThat(addresses.moved(List.of(A))).isEmpty();
  }

  @Test
  void moved_tableReportsWhereTheMemberIsGoingToBe_isBelieved() {
    addresses.onReached(A, "table:1");

    table = "next:1";

    assertThat(addresses.moved(List.of(A))).isEmpty();
  }

  /** The member has moved twice, and the entry for its first move is applied late. */
  @Test
  void moved_tableChangesToAnEarlierAddress_isNoticed() {
    publish("first:1");
    MemberAddresses followed = follow();
    followed.onReached(A, "third:1");

    publish("second:1");

    assertThat(followed.moved(List.of(A))).containsExactly(Map.entry(A, "third:1"));
  }

  @Test
  void moved_futureAddressIsSetAfterAMoveWasRecorded_isBelieved() {
    publish("first:1");
    MemberAddresses followed = follow();
    followed.onReached(A, "second:1");
    publish("second:1");

    publish("future:1");

    assertThat(followed.moved(List.of(A))).isEmpty();
  }

  @Test
  void moved_futureAddressOfAMemberReachedBeforeThereWasATable_isBelieved() {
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

  /** For the leader, which may not have heard of it. */
  @Test
  void rumours_memberHasReportedWhereItIs_isPassedOnUntilTheTableHasChanged() {
    addresses.onAnnounced(A, "new:1");
    assertThat(addresses.rumours(List.of(A))).containsExactly(Map.entry(A, "new:1"));
    table = "newer:1";
    assertThat(addresses.rumours(List.of(A))).isEmpty();
  }

  /** A member reaches the others before it has applied the entries that bring the table. */
  @Test
  void moved_reachedBeforeThereWasATable_isNoticed() {
    table = "";
    addresses.onReached(A, "new:1");
    table = "table:1";

    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "new:1"));
  }

  /** The leader may have reached it just before the table gave up where it was. */
  @Test
  void moved_tableHasGivenUpTheAddress_isNoticed() {
    addresses.onReached(A, "new:1");
    table = MemberAddresses.nowhere(A);
    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "new:1"));

    addresses.onReached(A, "table:1");
    assertThat(addresses.moved(List.of(A))).containsExactly(Map.entry(A, "table:1"));
  }

  @Test
  void moved_tableHasGivenUpWhereTheMemberWasReached_isBelieved() {
    addresses.onReached(A, "table:1");

    table = MemberAddresses.nowhere(A);

    assertThat(addresses.moved(List.of(A))).isEmpty();
  }

  @Test
  void moved_toWhereTheTableHasASilentMember_thatOneIsNowhere() {
    addresses.onReached(OUTSIDER, "table:1");
    assertThat(addresses.moved(List.of(A, OUTSIDER)))
        .as("perhaps both answer")
        .containsExactly(Map.entry(OUTSIDER, "table:1"));
    addresses.onMissed(A);
    assertThat(addresses.moved(List.of(A, OUTSIDER)))
        .containsExactly(Map.entry(A, "a.invalid.:1"), Map.entry(OUTSIDER, "table:1"));
  }
}
