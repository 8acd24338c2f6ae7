package io.replistore.core.internal.store.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.QuorumAtRiskException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MemberTableTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final MemberId D = MemberId.of("d");
  private static final MemberTable THREE =
      MemberTable.EMPTY.begin(
          1, new MemberChange.Bootstrap(List.of(voter(C, 3), voter(A, 1), voter(B, 2))));
  private static final MemberTable WITH_LEARNER =
      THREE.begin(2, new MemberChange.AddLearner(D, "h:4")).settle(2, true);

  private static MemberEntry voter(MemberId id, int port) {
    return new MemberEntry(id, "h:" + port, true);
  }

  @Test
  void begin_bootstrapOnEmptyTable_listsTheMembersInOrder() {
    assertThat(THREE.members()).extracting(MemberEntry::id).containsExactly(A, B, C);
    assertThat(THREE.pending()).isEmpty();
  }

  @Test
  void begin_bootstrapAgain_changesNothing() {
    assertThat(THREE.begin(9, new MemberChange.Bootstrap(List.of(voter(D, 4))))).isEqualTo(THREE);
  }

  /**
   * The leader of an upgraded cluster assigns its ID, and cannot know which entries precede that.
   */
  @Test
  void begin_clusterIdDuringAChange_theChangeContinues() {
    MemberTable table =
        THREE
            .begin(2, new MemberChange.Remove(C))
            .begin(3, new MemberChange.Bootstrap(THREE.members(), 77));

    assertThat(table.clusterId()).isEqualTo(77);
    assertThat(table.isPending(2)).isTrue();
    assertThat(table.settle(2, true).get(C)).isEmpty();
  }

  @Test
  void begin_learner_isListedAtOnceAndPending() {
    MemberTable table = THREE.begin(2, new MemberChange.AddLearner(D, "h:4"));

    assertThat(table.get(D)).contains(new MemberEntry(D, "h:4", false));
    assertThat(table.isPending(2)).isTrue();
    assertThat(table.settle(2, false).get(D)).as("rolled back").isEmpty();
    assertThat(table.settle(2, false).removed()).as("not permanently").isEmpty();
    assertThat(table.settle(2, true).get(D)).isPresent();
  }

  @Test
  void begin_whilePending_isRejected() {
    MemberTable table = THREE.begin(2, new MemberChange.Remove(B));

    assertThatExceptionOfType(MembershipChangeInProgressException.class)
        .isThrownBy(() -> table.begin(3, new MemberChange.Remove(C)))
        .matches(e -> e.member().equals(B));
  }

  @Test
  void begin_sameNumberAgain_isTheSameChange() {
    MemberTable table = THREE.begin(2, new MemberChange.Remove(B));

    assertThat(table.begin(2, new MemberChange.Remove(B))).isSameAs(table);
    MemberTable over = table.settle(2, true);
    assertThat(over.begin(2, new MemberChange.Remove(B))).isSameAs(over);
    assertThat(over.settled(2)).contains(new MemberTable.Settled(2, true));
  }

  @Test
  void settle_anotherNumber_changesNothing() {
    MemberTable table = THREE.begin(2, new MemberChange.Remove(B));

    assertThat(table.settle(3, true)).isSameAs(table);
    assertThat(THREE.settle(1, true)).isSameAs(THREE);
  }

  @Test
  void begin_nameOrAddressInUse_isRejected() {
    assertThatExceptionOfType(MemberExistsException.class)
        .isThrownBy(() -> THREE.begin(2, new MemberChange.AddLearner(B, "h:9")))
        .matches(e -> e.existing().id().equals(B));
    assertThatExceptionOfType(MemberExistsException.class)
        .isThrownBy(() -> THREE.begin(2, new MemberChange.AddLearner(D, "h:2")))
        .matches(e -> e.existing().id().equals(B));
    assertThatExceptionOfType(MemberExistsException.class)
        .isThrownBy(() -> THREE.begin(2, new MemberChange.Move(A, "h:2")));
  }

  private static MemberChange.AddLearner learner(int number) {
    return new MemberChange.AddLearner(MemberId.of("l" + number), "l:" + number);
  }

  @Test
  void begin_tooManyLearners_isRejected() {
    MemberTable table = THREE.begin(2, new MemberChange.Bootstrap(THREE.members(), 77));
    for (int i = 1; i <= MemberTable.LEARNERS_MAX; i++) {
      table = table.begin(100 + i, learner(i)).settle(100 + i, true);
    }

    MemberTable full = table;
    assertThatExceptionOfType(LimitExceededException.class)
        .isThrownBy(() -> full.begin(3, learner(1_000)));
  }

  @Test
  void begin_promote_votesOnceSettled() {
    MemberTable table = WITH_LEARNER.begin(3, new MemberChange.Promote(D));

    assertThat(table.get(D).orElseThrow().voter()).isFalse();
    assertThat(table.settle(3, false).get(D).orElseThrow().voter()).isFalse();
    assertThat(table.settle(3, true).get(D).orElseThrow().voter()).isTrue();
    assertThatExceptionOfType(NotLearnerException.class)
        .isThrownBy(() -> WITH_LEARNER.begin(3, new MemberChange.Promote(A)));
  }

  @Test
  void settle_removed_onlyTheAddressCanBeReused() {
    MemberTable table = THREE.begin(2, new MemberChange.Remove(B));
    assertThat(table.get(B)).as("until it is settled").isPresent();
    MemberTable over = table.settle(2, true);

    assertThat(over.get(B)).isEmpty();
    for (MemberChange change :
        List.of(
            new MemberChange.AddLearner(B, "h:9"),
            new MemberChange.Remove(B),
            new MemberChange.Promote(B),
            new MemberChange.Move(B, "h:9"))) {
      assertThatExceptionOfType(MemberRemovedException.class)
          .isThrownBy(() -> over.begin(3, change));
    }
    assertThat(over.begin(3, new MemberChange.AddLearner(D, "h:2")).get(D)).isPresent();
  }

  @Test
  void begin_unknownMember_isRejected() {
    for (MemberChange change :
        List.of(
            new MemberChange.Remove(D),
            new MemberChange.Promote(D),
            new MemberChange.Move(D, "h:9"))) {
      assertThatExceptionOfType(MemberNotFoundException.class)
          .isThrownBy(() -> THREE.begin(2, change));
    }
  }

  @Test
  void begin_removeLastVoter_isRejected() {
    MemberTable one = MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(List.of(voter(A, 1))));
    MemberTable withLearner = one.begin(2, new MemberChange.AddLearner(D, "h:4")).settle(2, true);

    assertThatExceptionOfType(QuorumAtRiskException.class)
        .isThrownBy(() -> withLearner.begin(3, new MemberChange.Remove(A)));
    assertThat(withLearner.begin(3, new MemberChange.Remove(D)).isPending(3)).isTrue();
  }

  @Test
  void begin_move_isDoneAtOnce() {
    MemberTable table = THREE.begin(2, new MemberChange.Move(B, "other:9"));

    assertThat(table.get(B)).contains(new MemberEntry(B, "other:9", true));
    assertThat(table.pending()).isEmpty();
    assertThat(table.settled(2)).isPresent();
    assertThat(THREE.begin(2, new MemberChange.Move(B, "h:2")).members())
        .as("to its current address")
        .isEqualTo(THREE.members());
  }

  @Test
  void settled_onlyTheNewestAreRemembered() {
    MemberTable table = THREE;
    for (int i = 0; i < MemberTable.SETTLED_MAX + 5; i++) {
      table = table.begin(100 + i, new MemberChange.Move(B, "h:" + (100 + i)));
    }

    assertThat(table.settled()).hasSize(MemberTable.SETTLED_MAX);
    assertThat(table.settled(100)).isEmpty();
    assertThat(table.settled(104 + MemberTable.SETTLED_MAX)).isPresent();
  }

  @Test
  void settle_demoted_isALearner() {
    MemberTable table = THREE.begin(2, new MemberChange.Demote(B));
    assertThat(table.get(B)).contains(voter(B, 2));

    assertThat(table.settle(2, true).get(B)).contains(new MemberEntry(B, "h:2", false));
  }

  @Test
  void settle_forgotten_mayRejoin() {
    MemberTable table = THREE.begin(2, new MemberChange.Forget(B)).settle(2, true);
    assertThat(table.get(B)).isEmpty();

    assertThat(table.begin(3, new MemberChange.AddLearner(B, "h:9")).get(B)).isPresent();
  }

  /** A hold is for emergencies, so it does not wait. */
  @Test
  void begin_holdDuringAChange_isDoneAndTheChangeContinues() {
    MemberTable bootstrapped = THREE.begin(2, new MemberChange.Bootstrap(THREE.members(), 77));
    MemberTable table =
        bootstrapped.begin(3, new MemberChange.Remove(C)).begin(4, new MemberChange.Hold(B, true));

    assertThat(table.pausedBy()).contains(B);
    assertThat(table.isPending(3)).isTrue();
    assertThat(table.settle(3, true).pausedBy()).contains(B);
    assertThat(table.begin(5, new MemberChange.Hold(A, false)).pausedBy()).isEmpty();
  }

  @Test
  void begin_membersHaveSwappedTheirAddresses_bothAreCorrectedAtOnce() {
    MemberChange swap = new MemberChange.Relocate(new TreeMap<>(Map.of(A, "h:2", B, "h:1")));

    MemberTable table = THREE.begin(2, swap);

    assertThat(table.members())
        .extracting(MemberEntry::address)
        .containsExactly("h:2", "h:1", "h:3");
    assertThat(table.pending()).isEmpty();
    assertThat(table.settled(2)).contains(new MemberTable.Settled(2, true));
  }

  @Test
  void begin_relocatedToTheAddressOfAnotherMember_isRejected() {
    MemberChange move = new MemberChange.Relocate(new TreeMap<>(Map.of(A, "h:3", B, "h:1")));

    assertThatExceptionOfType(MemberExistsException.class).isThrownBy(() -> THREE.begin(2, move));
  }

  @Test
  void settle_renewed_becomesALearnerAndThenAVoterAgain() {
    MemberTable pending = THREE.begin(2, new MemberChange.Renew(B, 77));
    assertThat(pending.get(B)).as("until the configuration has changed").contains(voter(B, 2));

    MemberTable table = pending.settle(2, true);
    assertThat(table.get(B)).contains(new MemberEntry(B, "h:2", false, 77, true));
    assertThat(table.replaced()).containsExactly(Incarnation.first(B));

    MemberTable promoted = table.begin(3, new MemberChange.Promote(B)).settle(3, true);
    assertThat(promoted.get(B)).contains(new MemberEntry(B, "h:2", true, 77, false));
  }

  @Test
  void begin_renewWithAnEarlierIncarnation_isRejected() {
    MemberTable table = THREE.begin(2, new MemberChange.Renew(B, 77)).settle(2, true);

    for (int incarnation : new int[] {77, Incarnation.FIRST}) {
      assertThatExceptionOfType(MemberExistsException.class)
          .isThrownBy(() -> table.begin(3, new MemberChange.Renew(B, incarnation)));
    }
  }
}
