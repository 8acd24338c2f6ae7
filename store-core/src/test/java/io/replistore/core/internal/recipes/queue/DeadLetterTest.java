package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What a dead letter remembers, and its way back. */
class DeadLetterTest extends ScriptedFixture {
  private final SharedQueue queue = recipes.queue("q", o -> o.deliveriesMax(1));
  private final QueueConsumer dead = queue.deadLetters().consumer();

  private Claim deadLetter(String value, String error) {
    queue.add(value);
    queue.consumer().poll().orElseThrow().release(Duration.ZERO, error);
    return dead.poll().orElseThrow();
  }

  private void assertSizes(long items, long deadLetters) {
    assertThat(queue.size()).isEqualTo(items);
    assertThat(queue.deadLetters().size()).isEqualTo(deadLetters);
  }

  @Test
  void record_survivesClaimsAndDelays() {
    clock.advance(LONG);
    DeadLetter expected = new DeadLetter(1, Instant.EPOCH.plus(LONG), "two\nlines");

    deadLetter("a", "two\nlines").release(LONG);
    assertThat(dead.peek()).isEmpty();
    clock.advance(LONG);

    assertThat(dead.peek().orElseThrow().deadLetter()).contains(expected);
    Claim again = dead.poll().orElseThrow();
    assertThat(again.deadLetter()).contains(expected);
    assertThat(again.deliveries()).isEqualTo(2);
  }

  @Test
  void longError_isTruncatedBetweenCharacters() {
    assertThat(deadLetter("a", "€".repeat(1_000)).deadLetter().orElseThrow().error())
        .isEqualTo("€".repeat(DeadLetter.ERROR_BYTES_MAX / 3));
  }

  @Test
  void noSpaceForTheRecordInTheRequest_movesTheItemWithoutIt() {
    queue.add("a");
    Claim claim = queue.consumer().poll().orElseThrow();
    script.reject("txn.commit", new LimitExceededException("requestBytesMax", 2, 1));

    claim.release(Duration.ZERO, "an error");

    assertThat(dead.poll().orElseThrow().deadLetter()).isEmpty();
  }

  @Test
  void deadLetterOfVersion040_hasNoRecord_andCanBeRedriven() {
    QueueKeys keys = ItemOrder.PRIORITY.keys("p").deadLetters();
    store.kv().put(keys.item("old"), Bytes.utf8("1"));
    store.kv().put(keys.value("old"), Bytes.utf8("a"));
    SharedPriorityQueue jobs = recipes.priorityQueue("p");
    Claim old = jobs.deadLetters().consumer().poll().orElseThrow();

    assertThat(old.deadLetter()).isEmpty();
    old.redrive();

    assertThat(jobs.consumer().poll().map(Claim::utf8)).contains("a");
  }

  @Test
  void itemsInTheQueue_keepTheFormatOfVersion040() {
    SharedQueue plain = recipes.queue("q");
    plain.add("a");

    plain.consumer().poll().orElseThrow().release(Duration.ZERO, "an error");

    assertThat(keys("queue/q/item").get(0).value().utf8()).isEqualTo("1 0");
  }

  @Test
  void redrive_valueNearTheRequestLimit_fits() {
    SharedQueue limited = store.coordination().queue("large", o -> o.deliveriesMax(1));
    limited.add("x".repeat(StoreLimits.DEFAULT.requestBytesMax() - 300));
    limited.consumer().poll().orElseThrow().release();

    limited.deadLetters().consumer().poll().orElseThrow().redrive();

    assertThat(limited.size()).isOne();
  }

  @Test
  void redrive_keepsThePriority() {
    SharedPriorityQueue jobs = recipes.priorityQueue("p", o -> o.deliveriesMax(1));
    jobs.add("urgent", -5);
    jobs.consumer().poll().orElseThrow().release();
    jobs.add("other", -4);

    jobs.deadLetters().consumer().poll().orElseThrow().redrive();

    assertThat(jobs.consumer().poll().map(Claim::utf8)).contains("urgent");
  }

  @Test
  void redrive_isRetriedAfterUnknownOutcomes_movesTheItemOnce() {
    Claim claim = deadLetter("a", "");
    script.holdSignals();
    Runnable late = script.delayRequest("txn.commit");
    script.loseResponse("txn.commit");
    assertThatThrownBy(claim::redrive).isInstanceOf(IndeterminateException.class);
    assertThatThrownBy(claim::redrive).isInstanceOf(IndeterminateException.class);
    script.deliverSignals();

    claim.redrive();
    late.run();

    assertSizes(1, 0);
  }

  @Test
  void redrive_isRejected_reportsThatNothingHappened() {
    Claim claim = deadLetter("a", "");
    script.reject("txn.commit", new NoLeaderException());

    assertThatThrownBy(claim::redrive).isInstanceOf(NoLeaderException.class);

    assertSizes(0, 1);
  }

  @Test
  void redrive_isRejectedAfterAnUnknownOutcome_isIndeterminate() {
    Claim claim = deadLetter("a", "");
    script.holdSignals();
    script.loseResponse("txn.commit");
    assertThatThrownBy(claim::redrive).isInstanceOf(IndeterminateException.class);
    script.reject("txn.commit", new NoLeaderException());

    assertThatThrownBy(claim::redrive).isInstanceOf(IndeterminateException.class);

    script.deliverSignals();
    assertSizes(1, 0);
  }

  @Test
  void complete_threadIsInterrupted_completesAndStaysInterrupted() {
    Claim claim = deadLetter("a", "");
    Thread.currentThread().interrupt();

    claim.complete();

    assertThat(Thread.interrupted()).isTrue();
    assertSizes(0, 0);
  }

  @Test
  void redrive_withoutAClaimOnADeadLetter_changesNothing() {
    Claim released = deadLetter("a", "");
    released.release();
    assertThatThrownBy(released::redrive).isInstanceOf(HoldLostException.class);
    assertSizes(0, 1);

    Claim completed = dead.poll().orElseThrow();
    completed.complete();
    assertThatThrownBy(completed::redrive).isInstanceOf(IllegalStateException.class);

    queue.add("b");
    assertThatThrownBy(queue.consumer().poll().orElseThrow()::redrive)
        .isInstanceOf(IllegalStateException.class);
    assertSizes(1, 0);
  }
}
