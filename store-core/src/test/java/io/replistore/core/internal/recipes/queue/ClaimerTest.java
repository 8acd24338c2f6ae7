package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.LossyStore;
import io.replistore.core.internal.recipes.LossyStore.Fate;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.coordination.Recipes.SharedSession;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Claims that arrive too late, or whose outcome is lost. */
class ClaimerTest {
  private final LossyFixture fixture = new LossyFixture();
  private final SharedQueue queue = fixture.store.coordination().queue("q");
  private final QueueConsumer consumer = queue.consumer();
  private final SharedQueue lossy = fixture.recipes.queue("q");

  @AfterEach
  void close() {
    fixture.close();
  }

  /** A claimer with a stale view, in which an item always appears claimable. */
  private final class Stale {
    final SessionRegistry context =
        new SessionRegistry(
            RecipeStores.of(fixture.store), TestContexts.of(Runnable::run, fixture.clock));
    final SessionSource sessions =
        new SharedSession(RecipeStores.of(fixture.store), new Recipes(context));
    final QueueStorage storage =
        new QueueStorage(sessions, ItemOrder.FIFO, "q", QueueOptions.DEFAULT);
    final QueueState state = QueueState.join(storage);
    final Item item = state.first(() -> {}, false).orElseThrow();

    boolean claims() {
      return new Claimer(
                  storage,
                  state,
                  new Claimer.Caller(sessions.now(), RequestTimeouts.DEFAULT, false, null),
                  item)
              .claim(null)
          != null;
    }
  }

  @Test
  void claim_itemClaimedByAnotherConsumer_isRejected() {
    queue.add("a");
    Stale stale = new Stale();
    Claim claim = consumer.poll().orElseThrow();

    assertThat(stale.claims()).isFalse();

    assertThat(claim.isHeld()).isTrue();
    claim.complete();
  }

  @Test
  void claim_completedItem_isRejectedAndLeavesNothing() {
    queue.add("a");
    Stale stale = new Stale();
    consumer.poll().orElseThrow().complete();

    assertThat(stale.claims()).isFalse();

    assertThat(fixture.store.kv().range(KeyRange.prefix("/coordination/queue/")).count()).isZero();
  }

  @Test
  void claim_outcomeLostTwice_theItemIsFreeAgain() {
    for (Fate first : List.of(Fate.RESPONSE_LOST, Fate.REQUEST_LOST, Fate.DELAYED)) {
      queue.add(first.name());
      QueueConsumer unlucky = lossy.consumer();
      fixture.next(first, Fate.REQUEST_LOST);

      assertThatThrownBy(unlucky::poll).isExactlyInstanceOf(UnavailableException.class);
      fixture.lossy.deliver();

      Claim free = consumer.poll().orElseThrow();
      assertThat(free.utf8()).isEqualTo(first.name());
      free.release();
      unlucky.poll().orElseThrow().complete();
    }
    assertThat(queue.size()).isZero();
  }

  @Test
  void claim_noMemoryForTheResponse_theItemIsFreeAgain() {
    queue.add("a");
    Process process = new Process(fixture.store, fixture.clock);
    QueueConsumer unlucky = process.recipes().queue("q").consumer();
    process.network.throwAfterNext(new OutOfMemoryError("as if"));

    assertThatThrownBy(unlucky::poll).isInstanceOf(OutOfMemoryError.class);

    assertThat(consumer.poll()).isPresent();
    process.close();
  }

  @Test
  void claim_interruptedWithTheOutcomeLost_theItemIsFreeAgain() {
    for (Fate fate : List.of(Fate.RESPONSE_LOST, Fate.DELAYED)) {
      queue.add(fate.name());
      QueueConsumer unlucky = lossy.consumer();
      assertThat(unlucky.peek()).isPresent();
      fixture.interruptAtNext(fate);

      assertThatThrownBy(unlucky::poll).isExactlyInstanceOf(UnavailableException.class);
      assertThat(Thread.interrupted()).isTrue();
      fixture.lossy.deliver();

      Claim free = consumer.poll().orElseThrow();
      assertThat(free.utf8()).isEqualTo(fate.name());
      free.complete();
    }
  }

  @Test
  void take_interruptedWhileJoiningTheLine_leavesTheLine() {
    QueueConsumer unlucky = lossy.consumer();
    fixture.interruptAtNext(Fate.DELAYED);

    assertThatThrownBy(() -> unlucky.take(Duration.ofHours(1)))
        .isExactlyInstanceOf(UnavailableException.class);
    assertThat(Thread.interrupted()).isTrue();
    fixture.lossy.deliver();

    assertThat(fixture.store.kv().range(KeyRange.prefix("/coordination/queue/")).count()).isZero();
  }

  @Test
  void claim_repeated_theFirstRequestArrivesLate() {
    queue.add("a");
    QueueConsumer unlucky = lossy.consumer();
    fixture.next(Fate.DELAYED);

    Claim claim = unlucky.poll().orElseThrow();
    claim.release();
    fixture.lossy.deliver();

    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("a");
  }

  @Test
  void claimAndRelease_outcomesLost_countOnceAndMoveOnce() {
    SharedQueue limited = fixture.recipes.queue("q", o -> o.deliveriesMax(2));
    QueueConsumer unlucky = limited.consumer();
    for (Fate fate : List.of(Fate.RESPONSE_LOST, Fate.REQUEST_LOST, Fate.DELAYED)) {
      queue.add(fate.name());
      for (int delivery = 1; delivery <= 2; delivery++) {
        fixture.next(fate);
        Claim claim = unlucky.poll().orElseThrow();
        assertThat(claim.deliveries()).isEqualTo(delivery);
        fixture.next(fate);
        claim.release(Duration.ofSeconds(1));
        fixture.lossy.deliver();

        assertThat(consumer.poll()).isEmpty();
        fixture.clock.advance(Duration.ofSeconds(1));
      }
    }
    assertThat(queue.size()).isZero();
    assertThat(queue.deadLetters().size()).isEqualTo(3);
  }

  @Test
  void add_outcomeLost_isFoundOrIndeterminate() {
    fixture.next(Fate.RESPONSE_LOST);
    Revision added = lossy.add("a");
    assertThat(consumer.peek().orElseThrow().added()).isEqualTo(added);

    fixture.next(Fate.REQUEST_LOST);
    assertThatThrownBy(() -> lossy.add("b")).isInstanceOf(IndeterminateException.class);
    assertThat(queue.size()).isEqualTo(1);
  }

  @Test
  void addWithinBounds_anotherProducerIsFaster_isRejected() {
    SharedQueue other = fixture.store.coordination().queue("q", o -> o.sizeMax(1));
    LossyStore between =
        new LossyStore(
            fixture.store,
            () -> {
              if (other.size() == 0) {
                other.add("other");
              }
              return Fate.RESPONDED;
            });
    SharedQueue slow = fixture.recipesOver(between.view()).queue("q", o -> o.sizeMax(1));

    assertThatThrownBy(() -> slow.add("slow")).isInstanceOf(QueueFullException.class);

    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("other");
    assertThat(queue.size()).isEqualTo(1);
  }
}
