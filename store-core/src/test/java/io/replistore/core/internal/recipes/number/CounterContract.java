package io.replistore.core.internal.recipes.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.CounterSwap;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SequenceBlock;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.core.internal.recipes.ManyClientsContract;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The guarantees of counters and sequences, on any store. */
public abstract class CounterContract extends ManyClientsContract {
  private static final int CLIENTS = 3;
  private static final int CALLS = 40;

  @Test
  public void counter_manyClients_isExactAndInTheOrderOfRevisions() {
    List<CounterValue> values =
        together(
                CLIENTS,
                number -> {
                  SharedCounter counter = client(number).counter("visits");
                  return IntStream.range(0, CALLS)
                      .mapToObj(i -> counter.incrementAndGet())
                      .toList();
                })
            .stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparing(CounterValue::revision).thenComparing(CounterValue::value))
            .toList();

    assertThat(values).extracting(CounterValue::value).containsExactlyElementsOf(numbers());
    assertThat(client(0).counter("visits").get()).isEqualTo(values.get(values.size() - 1));
  }

  @Test
  public void addAndGetAsync_manyInFlight_eachGetsItsOwnValue() {
    List<CompletableFuture<CounterValue>> results =
        IntStream.range(0, CLIENTS * CALLS)
            .mapToObj(i -> client(i % CLIENTS).counter("async").incrementAndGetAsync())
            .toList();

    assertThat(results.stream().map(result -> result.join().value()))
        .containsExactlyInAnyOrderElementsOf(numbers());
    SharedCounter counter = client(1).counter("async");
    CounterValue last = counter.getAsync().join();
    assertThat(last.value()).isEqualTo(CLIENTS * CALLS);
    assertThat(counter.compareAndSetAsync(1, 7).join()).isEqualTo(new CounterSwap(false, last));
    assertThat(counter.compareAndSetAsync(last, 7).join().swapped()).isTrue();
    assertThat(counter.compareAndSetAsync(7, Long.MIN_VALUE).join().swapped()).isTrue();
    assertThatThrownBy(counter.decrementAndGetAsync()::join)
        .hasCauseInstanceOf(ArithmeticException.class);
    assertThatThrownBy(counter::decrementAndGet).isInstanceOf(ArithmeticException.class);
  }

  @Test
  public void latchAndSequence_manyThreads_areExact() {
    int threads = 20 * CLIENTS;
    client(0).latch("l").trySetCount(threads - 10);

    List<Long> left = together(threads, i -> client(i % CLIENTS).latch("l").countDown());
    List<Long> ends = together(threads, i -> client(i % CLIENTS).sequence("s").reserve(2).last());

    assertThat(left.stream().filter(count -> count != 0))
        .containsExactlyInAnyOrderElementsOf(LongStream.range(1, threads - 10).boxed().toList());
    assertThat(client(1).latch("l").count()).hasValue(0);
    assertThat(ends)
        .containsExactlyInAnyOrderElementsOf(
            LongStream.rangeClosed(1, threads).map(i -> 2 * i).boxed().toList());
  }

  private static List<Long> numbers() {
    return LongStream.rangeClosed(1, (long) CLIENTS * CALLS).boxed().toList();
  }

  @Test
  public void compareAndSet_manyClients_oneSucceeds() {
    List<CounterSwap> swaps =
        together(CLIENTS, number -> client(number).counter("owner").compareAndSet(0, number + 1));

    assertThat(swaps).filteredOn(CounterSwap::swapped).hasSize(1);
    assertThat(swaps).extracting(CounterSwap::now).containsOnly(client(0).counter("owner").get());
  }

  @Test
  public void sequence_manyClients_noNumberTwice() {
    List<List<Long>> ids =
        together(
            CLIENTS,
            number -> {
              Sequence sequence = client(number).sequence("orders", o -> o.blockSize(7));
              return IntStream.range(0, CALLS).mapToObj(i -> sequence.next()).toList();
            });

    assertThat(ids).allSatisfy(own -> assertThat(own).isSorted());
    assertThat(ids.stream().flatMap(List::stream)).doesNotHaveDuplicates().hasSize(CLIENTS * CALLS);
  }

  @Test
  public void reserve_manyClients_blocksDoNotOverlap() {
    List<SequenceBlock> blocks =
        together(CLIENTS, number -> client(number).sequence("pages").reserve(10 + number));

    assertThat(blocks).extracting(SequenceBlock::size).containsExactly(10L, 11L, 12L);
    assertThat(blocks.stream().flatMap(block -> block.stream().boxed()))
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 33).boxed().toList());
  }
}
