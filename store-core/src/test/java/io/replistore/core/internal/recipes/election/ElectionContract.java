package io.replistore.core.internal.recipes.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.HoldLostException;
import io.replistore.core.internal.recipes.RecipeContract;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The guarantees of elections, on any store. */
public abstract class ElectionContract extends RecipeContract {
  private final RecordingCandidate a = new RecordingCandidate();
  private final RecordingCandidate b = new RecordingCandidate();

  private Election election() {
    return recipes().election("e");
  }

  private Candidacy join(Election election, String value, RecordingCandidate listener, int place) {
    Candidacy candidacy = election.join(value, listener);
    awaitQueue("election/e", place);
    return candidacy;
  }

  private static Optional<String> value(Optional<Leader> leader) {
    return leader.map(l -> l.value().utf8());
  }

  @Test
  void join_first_leadsUntilItWithdraws() {
    Candidacy first = join(election(), "a", a, 1);
    eventually(a::leads);
    Candidacy second = join(election(), "b", b, 2);

    assertThat(first.leadership()).containsSame(a.leadership());
    assertThat(second.leadership()).isEmpty();
    assertThat(value(election().leader())).contains("a");
    assertThat(canWrite(a.leadership())).isTrue();
    assertThat(a.leadership().name()).isEqualTo("e");

    first.close();
    first.close();

    eventually(() -> b.leads() && !a.leads());
    assertLost(a.leadership());
    assertThat(a.calls()).containsExactly("elected", "revoked CLOSED");
    assertThat(b.leadership().token()).isGreaterThan(a.leadership().token());
    assertThat(value(election().leader())).contains("b");
    second.close();
    eventually(() -> b.calls().size() == 2);
    assertThat(election().leader()).isEmpty();
  }

  @Test
  void join_withdrawsWhileWaiting_isNeverElected() {
    Candidacy first = join(election(), "a", a, 1);
    Candidacy second = join(election(), "b", b, 2);

    second.close();
    awaitQueue("election/e", 1);
    first.close();
    awaitQueue("election/e", 0);

    assertThat(b.calls()).isEmpty();
  }

  @Test
  void sessionLost_theNextOneLeadsAndTheGuardOfTheFirstFails() {
    Session session = recipes().openSession();
    Candidacy first = join(session.election("e"), "a", a, 1);
    eventually(a::leads);
    Candidacy second = join(election(), "b", b, 2);

    store().leases().revoke(session.lease());

    eventually(() -> b.leads() && a.calls().size() == 2);
    assertThat(a.calls()).containsExactly("elected", "revoked DELETED");
    assertLost(a.leadership());
    assertThatThrownBy(() -> a.leadership().proclaim("x")).isInstanceOf(HoldLostException.class);
    first.close();
    second.close();
    session.close();
  }

  @Test
  void keyDeleted_theLeaderIsDeposedAndJoinsAgainAtTheEnd() {
    Candidacy first = join(election(), "a", a, 1);
    eventually(a::leads);
    Candidacy second = join(election(), "b", b, 2);

    store().kv().delete(queue("election/e").get(0).key());

    eventually(b::leads);
    awaitQueue("election/e", 2);
    assertThat(value(election().leader())).contains("b");
    second.close();
    eventually(a::leads);
    assertThat(a.calls()).containsExactly("elected", "revoked DELETED", "elected");
    first.close();
  }

  @Test
  void resign_goesToTheEndOfTheQueue() {
    Candidacy first = join(election(), "a", a, 1);
    eventually(a::leads);
    Candidacy second = join(election(), "b", b, 2);
    Leadership office = a.leadership();

    office.resign();
    office.resign();

    eventually(b::leads);
    awaitQueue("election/e", 2);
    assertThat(a.calls()).containsExactly("elected", "revoked CLOSED");
    assertLost(office);
    second.close();
    eventually(a::leads);
    assertThat(a.leadership().token()).isGreaterThan(b.leadership().token());
    first.close();
  }

  @Test
  void proclaim_changesTheLeadersValue() {
    Candidacy first = join(election(), "a", a, 1);
    eventually(a::leads);

    a.leadership().proclaim("a2");

    assertThat(value(election().leader())).contains("a2");
    assertThat(election().leader().orElseThrow().token()).isEqualTo(a.leadership().token());
    assertThat(canWrite(a.leadership())).isTrue();
    first.close();
    eventually(() -> a.calls().size() == 2);
    assertThatThrownBy(() -> a.leadership().proclaim("a3")).isInstanceOf(HoldLostException.class);
    assertThat(election().leader()).isEmpty();
  }

  @Test
  void observe_reportsLeadersInOrder() {
    List<Optional<Leader>> reported = new CopyOnWriteArrayList<>();
    try (Subscription subscription = election().observe(reported::add)) {
      assertThat(subscription).isNotNull();
      eventually(() -> reported.size() == 1);
      Candidacy first = join(election(), "a", a, 1);
      eventually(() -> reported.size() == 2);
      Candidacy second = join(election(), "b", b, 2);
      eventually(a::leads);
      a.leadership().proclaim("a2");
      eventually(() -> reported.size() == 3);
      first.close();
      eventually(() -> reported.size() == 4);
      second.close();
      eventually(() -> reported.size() == 5);
    }

    Candidacy third = join(election(), "a", a, 1);
    third.close();
    awaitQueue("election/e", 0);
    assertThat(reported.stream().map(leader -> value(leader).orElse("none")))
        .containsExactly("none", "a", "a2", "b", "none");
    assertThat(reported.stream().flatMap(Optional::stream).map(Leader::token)).isSorted();
  }

  /** A thread that polls {@code isHeld} stops, and its last guarded write succeeds. */
  private boolean isHandingOver() {
    return !a.leadership().isHeld() && canWrite(a.leadership()) && !b.leads();
  }

  /** Joins as the leader, with {@code finish} as the end of its work. */
  private Candidacy leadUntil(Runnable finish) {
    CandidateListener finishing =
        new CandidateListener() {
          @Override
          public void onElected(Leadership leadership) {
            a.onElected(leadership);
          }

          @Override
          public void onRevoked(LossReason reason) {
            finish.run();
            a.onRevoked(reason);
          }
        };
    Candidacy first = election().join("a", finishing);
    eventually(a::leads);
    return first;
  }

  @Test
  void withdraw_leadsUntilOnRevokedHasReturned_S14_5() {
    List<Boolean> writes = new CopyOnWriteArrayList<>();
    Candidacy first = leadUntil(() -> writes.add(isHandingOver()));
    Candidacy second = join(election(), "b", b, 2);

    CompletableFuture<Void> left = first.withdraw();

    assertThat(first.leadership()).isEmpty();
    eventually(left::isDone);
    assertThat(writes).containsExactly(true);
    assertLost(a.leadership());
    eventually(b::leads);
    assertThat(a.calls()).containsExactly("elected", "revoked CLOSED");
    second.close();
  }

  @Test
  void resign_leadsUntilOnRevokedHasReturnedAndRejoins() {
    List<Boolean> writes = new CopyOnWriteArrayList<>();
    Candidacy first = leadUntil(() -> writes.add(isHandingOver()));
    Candidacy second = join(election(), "b", b, 2);

    a.leadership().resign();
    a.leadership().resign();

    eventually(b::leads);
    awaitQueue("election/e", 2);
    second.close();
    eventually(a::leads);
    eventually(() -> b.calls().size() == 2);
    first.close();
    assertThat(writes).containsExactly(true, true);
    assertThat(election().leader()).isEmpty();
  }

  @Test
  void join_rejected_raisesTheAlarmUntilItIsClosed() {
    Bytes tooLarge = Bytes.of(new byte[StoreLimits.DEFAULT.valueBytesMax() + 1]);
    Candidacy candidacy = election().join(tooLarge, a);

    eventually(() -> store().status().alarms().contains(Alarm.RECIPE_BLOCKED));
    eventually(() -> store().cluster().localHealth().healthy());
    assertThat(store().cluster().localHealth().reason())
        .contains("a candidate of election \"e\" is blocked", "BytesMax");

    candidacy.close();
    eventually(() -> !store().status().alarms().contains(Alarm.RECIPE_BLOCKED));
    assertThat(store().cluster().localHealth().reason()).isEmpty();
  }
}
