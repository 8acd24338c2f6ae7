package io.replistore.core.internal.recipes.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.CounterSwap;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.error.IndeterminateException;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.LossyStore;
import io.replistore.core.internal.recipes.LossyStore.Fate;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whether a request or its response is lost, each call counts once or reports an unknown outcome.
 */
class LostOutcomesTest {
  private static final String KEY = "/coordination/counter/c/value";

  private final LossyFixture fixture = new LossyFixture();
  private final SharedCounter counter = fixture.recipes.counter("c");
  private final SharedCounter other = fixture.store.coordination().counter("c");

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @EnumSource(Fate.class)
  void add_outcomeLost_isAddedOnce(Fate fate) {
    counter.addAndGet(10);
    fixture.next(fate);

    assertThat(counter.addAndGet(5).value()).isEqualTo(15);

    fixture.lossy.deliver();
    assertThat(other.get().value()).isEqualTo(15);
    assertThat(other.get().revision())
        .isEqualTo(fixture.store.kv().get(KEY).find().orElseThrow().modRevision());
  }

  @ParameterizedTest
  @EnumSource(Fate.class)
  void add_firstWriteOutcomeLost_isAddedOnceOrIndeterminate(Fate fate) {
    fixture.next(fate);
    boolean known = fate == Fate.RESPONDED || fate == Fate.RESPONSE_LOST;

    if (known) {
      assertThat(counter.addAndGet(5).value()).isEqualTo(5);
    } else {
      assertThatThrownBy(() -> counter.addAndGet(5)).isInstanceOf(IndeterminateException.class);
    }

    fixture.lossy.deliver();
    assertThat(other.get().value()).isEqualTo(fate == Fate.REQUEST_LOST ? 0 : 5);
  }

  @Test
  void add_basedOnAStaleRead_isNotAttributedToTheCaller() {
    counter.addAndGet(1);
    LossyStore lossy = new LossyStore(fixture.store, () -> Fate.RESPONSE_LOST);
    NumberCell cell = new NumberCell(RecipeStores.of(lossy.view()), Bytes.utf8(KEY), fixture.clock);
    NumberCell.Seen seen = cell.read();
    assertThat(cell.replace(seen, 7).done()).isTrue();
    IntStream.range(0, 5).forEach(i -> other.incrementAndGet());

    NumberCell.Outcome late = cell.replace(seen, 8);

    assertThat(late.done()).isFalse();
    assertThat(late.number()).isEqualTo(12);
    assertThat(other.get().value()).isEqualTo(12);
  }

  @Test
  void add_requestLostAndAnotherClientWrote_isNotAttributedToTheCaller() {
    counter.addAndGet(1);
    LossyStore lossy =
        new LossyStore(
            fixture.store,
            new AfterFirst(() -> {
              other.incrementAndGet();
              other.incrementAndGet();
            }));
    NumberCell cell = new NumberCell(RecipeStores.of(lossy.view()), Bytes.utf8(KEY), fixture.clock);

    NumberCell.Outcome outcome = cell.replace(cell.read(), 100);

    assertThat(outcome.done()).isFalse();
    assertThat(outcome.number()).isEqualTo(3);
  }

  /** Loses one request, after other clients have written. */
  private static final class AfterFirst implements Supplier<Fate> {
    private final Runnable others;
    private boolean first = true;

    AfterFirst(Runnable others) {
      this.others = others;
    }

    @Override
    public Fate get() {
      if (!first) {
        return Fate.RESPONDED;
      }
      first = false;
      others.run();
      return Fate.REQUEST_LOST;
    }
  }

  /**
   * Other clients add twice as soon as the counter reaches 6, before its caller gets the response.
   */
  private void othersResume(Runnable then) {
    fixture
        .store
        .watch()
        .key(
            KEY,
            signal -> {
              if (!signal.events().isEmpty() && other.get().value() == 6) {
                other.incrementAndGet();
                other.incrementAndGet();
                then.run();
              }
            });
  }

  @Test
  void add_responseLostAndOthersWroteSince_isFoundInTheHistory() {
    counter.addAndGet(1);
    othersResume(() -> {});
    fixture.next(Fate.RESPONSE_LOST);

    assertThat(counter.addAndGet(5).value()).isEqualTo(6);
    assertThat(other.get().value()).isEqualTo(8);
  }

  @Test
  void add_responseLostAndTheHistoryCompacted_isIndeterminate() {
    counter.addAndGet(1);
    othersResume(() -> fixture.store.kv().compact(fixture.store.status().revision()));
    fixture.next(Fate.RESPONSE_LOST);

    assertThatThrownBy(() -> counter.addAndGet(5)).isInstanceOf(IndeterminateException.class);
    assertThat(other.get().value()).isEqualTo(8);
  }

  @Test
  void add_interrupted_isIndeterminateWithoutChecking() {
    counter.addAndGet(1);
    fixture.next(Fate.REQUEST_LOST);
    SharedCounter interrupted = fixture.recipes.counter("c");

    assertThatThrownBy(() ->
            interrupted.updateAndGet(value -> {
              Thread.currentThread().interrupt();
              return value + 1;
            }))
        .isInstanceOf(IndeterminateException.class);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(other.get().value()).isEqualTo(1);
  }

  @Test
  void compareAndSet_outcomeLost_reportsTheActualOutcome() {
    counter.addAndGet(1);
    fixture.next(Fate.RESPONSE_LOST);
    CounterSwap swap = counter.compareAndSet(1, 2);
    fixture.next(Fate.DELAYED);
    CounterSwap again = counter.compareAndSet(swap.now(), 3);

    assertThat(swap.swapped()).isTrue();
    assertThat(again.swapped()).isTrue();
    assertThat(again.now()).isEqualTo(other.get());
  }

  @ParameterizedTest
  @EnumSource(Fate.class)
  void countDown_outcomeLost_countsOnce(Fate fate) {
    SharedLatch latch = fixture.recipes.latch("l");
    latch.trySetCount(3);
    fixture.next(fate);

    assertThat(latch.countDown()).isEqualTo(2);

    fixture.lossy.deliver();
    assertThat(latch.count()).hasValue(2);
  }

  @Test
  void trySetCount_responseLost_isFound() {
    SharedLatch latch = fixture.recipes.latch("l");
    fixture.next(Fate.RESPONSE_LOST);

    assertThat(latch.trySetCount(3)).isTrue();
    assertThat(latch.trySetCount(3)).isFalse();
  }

  @Test
  void hold_responseLost_isFound() {
    SharedBarrier barrier = fixture.recipes.barrier("b");
    fixture.next(Fate.RESPONSE_LOST, Fate.REQUEST_LOST);

    assertThat(barrier.hold()).isTrue();
    barrier.release();
    assertThatThrownBy(barrier::hold).isInstanceOf(IndeterminateException.class);
    assertThat(barrier.isHeld()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void manyClients_outcomesLostAtRandom_nothingIsLostOrCountedTwice(long seed) {
    Random random = new Random(seed);
    counter.addAndGet(1);
    SharedLatch counted = fixture.store.coordination().latch("l");
    counted.trySetCount(10_000);
    fixture.store.coordination().sequence("s").next();
    List<Coordination> clients = new ArrayList<>();
    IntStream.range(0, 5).forEach(i -> clients.add(fixture.recipesOver(fixture.randomly(random))));
    List<SharedCounter> counters = clients.stream().map(c -> c.counter("c")).toList();
    List<SharedLatch> latches = clients.stream().map(c -> c.latch("l")).toList();
    List<Sequence> sequences =
        clients.stream().map(c -> c.sequence("s", o -> o.blockSize(3))).toList();
    Set<Long> ids = new HashSet<>();
    long expected = 1;
    for (int step = 0; step < 300; step++) {
      int client = random.nextInt(clients.size());
      int delta = random.nextInt(100);
      expected += delta;
      assertThat(counters.get(client).addAndGet(delta).value()).isEqualTo(expected);
      assertThat(latches.get(client).countDown()).isEqualTo(10_000 - 1 - step);
      assertThat(ids.add(sequences.get(client).next())).isTrue();
    }
  }
}
