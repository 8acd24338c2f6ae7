package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.queue.QueueFixture.Taking;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When plain consumers keep suspects apart, and that this cannot stall them. */
class PoisonMessagesTest extends QueueFixture {
  private final SharedQueue limited = store.coordination().queue("q", o -> o.deliveriesMax(2));
  private final QueueConsumer careful = limited.consumer();

  private void crashWith(String... values) {
    List.of(values).forEach(queue::add);
    try (Session session = store.coordination().openSession();
        QueueConsumer dying = session.queue("q").consumer()) {
      List.of(values).forEach(value -> assertThat(dying.poll()).isPresent());
    }
  }

  /** Starts a take, and checks that it waits although there is an item. */
  private Taking heldBack() {
    Taking taking = taking(careful);
    eventually(() -> store.kv().range(ItemOrder.FIFO.keys("q").line()).count() == 1);
    assertThat(taking.result()).isNotDone();
    return taking;
  }

  @Test
  void suspect_waitsForOtherClaims_andOtherItemsWaitForIt() {
    queue.add("before");
    Claim before = taking(careful).claim();
    crashWith("suspect");
    queue.add("after");

    Taking first = heldBack();
    before.complete();
    assertThat(first.claim().utf8()).isEqualTo("suspect");

    Taking second = heldBack();
    first.claim().complete();
    assertThat(second.claim().utf8()).isEqualTo("after");
  }

  @Test
  void suspectIsHeldForLong_othersContinue() {
    crashWith("suspect");
    queue.add("a");
    queue.add("b");
    taking(careful).claim();
    Taking waiting = heldBack();

    clock.advance(PoisonMessages.CONSUMER_TIMEOUT);

    assertThat(waiting.claim().utf8()).isEqualTo("a");
    assertThat(taking(careful).claim().utf8()).isEqualTo("b");
  }

  @Test
  void timeoutEnds_takeReturnsTheItem() {
    crashWith("a", "b");
    taking(careful).claim();
    Attempt<Optional<Claim>> brief = Attempt.of(() -> careful.take(Duration.ofSeconds(1)));
    brief.awaitWaiting();

    clock.advance(Duration.ofSeconds(1));

    assertThat(brief.value().map(Claim::utf8)).contains("b");
  }

  @Test
  void oneThreadTakesABatch_isNotHeldBack() {
    crashWith("a", "b");

    assertThat(Attempt.of(() -> careful.take(TIMEOUT).flatMap(a -> careful.take(TIMEOUT))).value())
        .isPresent();
  }

  @Test
  void withoutALimit_noItemIsASuspect() {
    crashWith("a", "b");

    taking(consumer).claim();
    taking(consumer).claim();
  }

  @Test
  void releasedItems_areNoSuspects() {
    queue.add("a");
    queue.add("b");
    List.of(careful.poll().orElseThrow(), careful.poll().orElseThrow()).forEach(Claim::release);

    taking(careful).claim();
    taking(careful).claim();
  }
}
