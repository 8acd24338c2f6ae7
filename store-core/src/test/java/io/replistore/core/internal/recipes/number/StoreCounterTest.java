package io.replistore.core.internal.recipes.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.CounterSwap;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SequenceBlock;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.error.ContendedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreCounterTest {
  private static final String KEY = "/coordination/counter/c/value";

  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final Coordination recipes = store.coordination();
  private final SharedCounter counter = recipes.counter("c");

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void neverChanged_isZero() {
    assertThat(counter.get()).isEqualTo(new CounterValue(0, Revision.ZERO));
  }

  @Test
  void changes_carryTheirRevisions() {
    CounterValue one = counter.incrementAndGet();
    store.kv().put("other", "x");
    CounterValue three = counter.addAndGet(2);
    CounterValue two = counter.decrementAndGet();

    assertThat(one.value()).isEqualTo(1);
    assertThat(three.value()).isEqualTo(3);
    assertThat(two).isEqualTo(counter.get());
    assertThat(store.kv().get(KEY, o -> o.atRevision(three.revision())).utf8()).startsWith("3 ");
    assertThat(three.revision().value()).isEqualTo(one.revision().value() + 2);
  }

  @Test
  void update_returnsTheSameValue_writesNothing() {
    CounterValue five = counter.addAndGet(5);

    assertThat(counter.updateAndGet(value -> Math.max(value, 3))).isEqualTo(five);
    assertThat(store.status().revision()).isEqualTo(five.revision());
  }

  @Test
  void update_throws_nothingIsChanged() {
    counter.addAndGet(5);

    assertThatThrownBy(() ->
            counter.updateAndGet(value -> {
              throw new IllegalStateException("no");
            }))
        .hasMessage("no");
    assertThat(counter.get().value()).isEqualTo(5);
  }

  @Test
  void add_overflow_isRejected() {
    counter.addAndGet(Long.MAX_VALUE);

    assertThatThrownBy(counter::incrementAndGet).isInstanceOf(ArithmeticException.class);
    assertThat(counter.get().value()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void update_conflictOnEveryAttempt_givesUp() {
    assertThatThrownBy(() -> counter.updateAndGet(this::whileAnotherAdds))
        .isInstanceOfSatisfying(
            ContendedException.class,
            e -> assertThat(e.attempts()).isEqualTo(ConflictRetry.ATTEMPTS_MAX));
    assertThat(counter.get().value()).isEqualTo(ConflictRetry.ATTEMPTS_MAX);
  }

  private long whileAnotherAdds(long value) {
    recipes.counter("c").incrementAndGet();
    return value + 1_000;
  }

  @Test
  void update_conflictAndInterrupted_givesUpAtOnce() {
    assertThatThrownBy(() ->
            counter.updateAndGet(value -> {
              whileAnotherAdds(value);
              Thread.currentThread().interrupt();
              return value + 1_000;
            }))
        .isExactlyInstanceOf(UnavailableException.class);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(counter.get().value()).isEqualTo(1);
  }

  @Test
  void compareAndSet_byValue_ignoresIntermediateWrites() {
    counter.addAndGet(1);
    counter.addAndGet(1);
    counter.addAndGet(-1);

    CounterSwap swap = counter.compareAndSet(1, 7);
    CounterSwap failed = counter.compareAndSet(1, 8);

    assertThat(swap.swapped()).isTrue();
    assertThat(failed.swapped()).isFalse();
    assertThat(failed.now()).isEqualTo(swap.now()).isEqualTo(counter.get());
  }

  @Test
  void compareAndSet_byRevision_detectsIntermediateWrites() {
    CounterValue one = counter.addAndGet(1);
    counter.addAndGet(1);
    CounterValue again = counter.addAndGet(-1);

    assertThat(counter.compareAndSet(one, 7)).isEqualTo(new CounterSwap(false, again));
    assertThat(counter.compareAndSet(again, 7).swapped()).isTrue();
    assertThat(
            recipes.counter("new").compareAndSet(new CounterValue(0, Revision.ZERO), 1).swapped())
        .isTrue();
  }

  @Test
  void content_numberPutDirectly_isAccepted() {
    store.kv().put(KEY, "41");

    assertThat(counter.incrementAndGet().value()).isEqualTo(42);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "1.5 mark", " 1", "99999999999999999999"})
  void content_notANumber_isRejected(String content) {
    store.kv().put(KEY, content);

    assertThatThrownBy(counter::get).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(counter::incrementAndGet).isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void names_neverCollide() {
    recipes.counter("a").addAndGet(1);
    recipes.counter("a/b").addAndGet(2);
    recipes.counter("a%2Fb").addAndGet(3);
    recipes.sequence("a").reserve(4);

    assertThat(recipes.counter("a").get().value()).isEqualTo(1);
    assertThat(recipes.counter("a/b").get().value()).isEqualTo(2);
    assertThat(recipes.counter("a%2Fb").get().value()).isEqualTo(3);
    assertThatThrownBy(() -> recipes.counter("")).isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void namespace_isIsolated() {
    counter.addAndGet(1);
    store.namespace("/p/").coordination().counter("c").addAndGet(5);

    assertThat(counter.get().value()).isEqualTo(1);
    assertThat(store.kv().get("/p/" + KEY).utf8()).startsWith("5 ");
  }

  @Test
  void readOnly_readsAndRejectsWrites() {
    counter.addAndGet(1);
    SharedCounter read = store.readOnly().coordination().counter("c");
    Sequence sequence = store.readOnly().coordination().sequence("s");

    assertThat(read.get()).isEqualTo(counter.get());
    assertThatThrownBy(read::incrementAndGet)
        .isInstanceOfSatisfying(
            NotPermittedException.class, e -> assertThat(e.operation()).isEqualTo("updateAndGet"));
    assertThatThrownBy(() -> read.compareAndSet(5, 6)).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> read.compareAndSet(read.get(), 6))
        .isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(sequence::next).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> sequence.reserve(1)).isInstanceOf(NotPermittedException.class);
  }

  @Test
  void storeClosed_isRejected() {
    store.close();

    assertThatThrownBy(counter::get).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(counter::incrementAndGet).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> recipes.sequence("s").next()).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void sequence_reservesBlocks_andSendsNoRequestInBetween() {
    Sequence first = recipes.sequence("s", o -> o.blockSize(3));
    Sequence second = recipes.sequence("s", o -> o.blockSize(3));

    assertThat(first.next()).isEqualTo(1);
    assertThat(second.next()).isEqualTo(4);
    Revision before = store.status().revision();
    assertThat(first.next()).isEqualTo(2);
    assertThat(first.next()).isEqualTo(3);
    assertThat(store.status().revision()).isEqualTo(before);
    assertThat(first.next()).isEqualTo(7);
    assertThat(second.reserve(10)).isEqualTo(new SequenceBlock(10, 19));
    assertThat(second.next()).isEqualTo(5);
  }

  @Test
  void sequence_startsAfterANumberPutDirectly() {
    store.kv().put("/coordination/sequence/s/value", "1000");

    assertThat(recipes.sequence("s").next()).isEqualTo(1001);
  }

  @Test
  void sequence_blockOfOne_andItsBounds() {
    Sequence each = recipes.sequence("s", o -> o.blockSize(1));

    assertThat(each.next()).isEqualTo(1);
    assertThat(each.next()).isEqualTo(2);
    assertThat(each.reserve(3).stream()).containsExactly(3L, 4L, 5L);
    for (int bad : new int[] {0, -1, 1_000_001}) {
      assertThatThrownBy(() -> each.reserve(bad)).isInstanceOf(InvalidArgumentException.class);
      assertThatThrownBy(() -> recipes.sequence("s", o -> o.blockSize(bad)))
          .isInstanceOf(InvalidArgumentException.class);
    }
  }
}
