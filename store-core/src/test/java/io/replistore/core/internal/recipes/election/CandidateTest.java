package io.replistore.core.internal.recipes.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Listener calls that have to wait for a thread. */
class CandidateTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private final SessionRegistry context =
      new SessionRegistry(
          RecipeStores.of(store), TestContexts.of(waiting::add, Runnable::run, clock));
  private final RecordingCandidate listener = new RecordingCandidate();

  @AfterEach
  void close() {
    callListeners();
    context.close();
    store.close();
  }

  private Candidacy join(CandidateListener candidate) {
    return new Recipes(context)
        .over(store, RecipeStores.of(store))
        .election("e")
        .join("a", candidate);
  }

  private void callListeners() {
    for (Runnable call = waiting.poll(); call != null; call = waiting.poll()) {
      call.run();
    }
  }

  @Test
  void withdraw_whileLeader_completesAfterTheListenerIsNotified() {
    Candidacy candidacy = join(listener);
    callListeners();
    assertThat(listener.leads()).isTrue();

    CompletableFuture<Void> reported = candidacy.withdraw();
    assertThat(candidacy.leadership()).isEmpty();
    assertThat(reported).isNotDone();

    callListeners();
    assertThat(reported).isCompleted();
    assertThat(listener.calls()).containsExactly("elected", "revoked CLOSED");
    assertThat(waiting).isEmpty();
  }

  @Test
  void withdraw_electionNotYetReported_isNeverReported() {
    Candidacy candidacy = join(listener);
    assertThat(candidacy.leadership()).isPresent();

    CompletableFuture<Void> reported = candidacy.withdraw();
    callListeners();

    assertThat(reported).isCompleted();
    assertThat(listener.calls()).isEmpty();
  }

  @Test
  void withdraw_calledByTheListener_doesNotWaitForItself() {
    AtomicReference<Candidacy> candidacy = new AtomicReference<>();
    AtomicBoolean isDoneAtOnce = new AtomicBoolean();
    candidacy.set(
        join(
            new CandidateListener() {
              @Override
              public void onElected(Leadership leadership) {
                isDoneAtOnce.set(candidacy.get().withdraw().isDone());
              }

              @Override
              public void onRevoked(LossReason reason) {
                listener.onRevoked(reason);
              }
            }));

    callListeners();

    assertThat(isDoneAtOnce).isTrue();
    assertThat(listener.calls()).containsExactly("revoked CLOSED");
  }

  @Test
  void joinAndClose_libraryThreadsAreBusy_sendTheirWritesInTheOrderOfTheCalls() {
    try (SessionRegistry busy =
        new SessionRegistry(
            RecipeStores.of(store),
            TestContexts.of(waiting::add, waiting::add, Runnable::run, clock))) {
      busy.shared().join();
      Election election = new Recipes(busy).over(store, RecipeStores.of(store)).election("e");
      KeyRange places = KeyRange.prefix("/coordination/election/");

      election.join("a", listener);
      Candidacy second = election.join("b", new RecordingCandidate());
      assertThat(election.leader().orElseThrow().value().utf8()).isEqualTo("a");
      assertThat(store.kv().range(places).keyValues()).hasSize(2);

      second.close();
      assertThat(store.kv().range(places).keyValues()).hasSize(1);
    }
  }
}
