package io.replistore.raft.internal.propose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.threads.Tasks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class BatcherTest {
  private record One(int number, int length, String kind) implements Batcher.Item<One> {
    @Override
    public boolean goesWith(One first) {
      return kind.equals(first.kind);
    }
  }

  private final List<List<Integer>> carried = new ArrayList<>();
  private final ArrayDeque<Runnable> onTheirWay = new ArrayDeque<>();
  private Batcher.PipelineDepth space = Batcher.PipelineDepth.ONE_BATCH;
  private long nanos;
  private final Batcher<One> batcher =
      new Batcher<>(
          () -> space,
          Runnable::run,
          (batch, inFlight) -> {
            carried.add(batch.stream().map(One::number).toList());
            onTheirWay.add(inFlight::end);
          },
          () -> nanos);

  private void add(int number, int length, String kind) {
    batcher.add(new One(number, length, kind));
  }

  /** Adds one, so that the next one has to wait, and forgets it. */
  private void fillTheWay() {
    add(0, 1, "first");
    assertThat(carried).hasSize(1);
    carried.clear();
  }

  private void endAll() {
    while (!onTheirWay.isEmpty()) {
      onTheirWay.remove().run();
    }
  }

  @Test
  void add_enoughOnTheirWay_theNextGoTogetherInTheirOrderWhenOneIsOver() {
    fillTheWay();
    add(1, 1, "a");
    add(2, 1, "a");
    add(3, 1, "a");
    assertThat(carried).isEmpty();

    onTheirWay.remove().run();
    assertThat(carried).containsExactly(List.of(1, 2, 3));
    endAll();
    add(4, 1, "a");
    assertThat(carried).containsExactly(List.of(1, 2, 3), List.of(4));
  }

  @Test
  void add_thereIsSpaceForSeveral_aFewDoNotWaitAndTheNextGoTogether() {
    space = Batcher.PipelineDepth.SEVERAL;
    for (int i = 1; i <= space.items + 2; i++) {
      add(i, 1, "a");
    }
    assertThat(carried).hasSize(space.items);

    while (onTheirWay.size() >= space.batches) {
      onTheirWay.remove().run();
    }
    assertThat(carried).last().isEqualTo(List.of(space.items + 1, space.items + 2));
  }

  @Test
  void end_ofABatchForCallers_takesThemAlongWithThoseWhoWait() {
    ArrayDeque<One> comeBack = new ArrayDeque<>(List.of(new One(3, 1, "a"), new One(4, 1, "a")));
    List<Batcher<One>> patient = new ArrayList<>();
    List<Batcher.InFlightBatch> trips = new ArrayList<>();
    patient.add(
        new Batcher<>(
            () -> Batcher.PipelineDepth.ONE_BATCH,
            Runnable::run,
            (batch, inFlight) -> {
              carried.add(batch.stream().map(One::number).toList());
              trips.add(inFlight);
            },
            () -> nanos,
            new BatchLinger(() -> 0, () -> patient.get(0).add(comeBack.remove()))));
    patient.get(0).add(new One(1, 1, "a"));
    patient.get(0).add(new One(2, 1, "a"));

    trips.get(0).expect(2);
    trips.get(0).end();
    assertThat(carried).containsExactly(List.of(1), List.of(2, 3, 4));
  }

  @Test
  void add_whatDoesNotGoTogether_isSeparate() {
    fillTheWay();
    add(1, 1, "a");
    add(2, 1, "b");
    add(3, 1, "b");
    add(4, 1, "a");
    endAll();

    assertThat(carried).containsExactly(List.of(1), List.of(2, 3), List.of(4));
  }

  @Test
  void add_enoughBytesForALot_doNotWait() {
    fillTheWay();
    add(1, 1, "a");
    add(2, Batcher.BYTES_MAX, "a");
    add(3, 1, "a");

    assertThat(carried).containsExactly(List.of(1), List.of(2));
  }

  @Test
  void add_enoughForALot_doNotWait() {
    fillTheWay();
    for (int i = 0; i <= Batcher.COUNT_MAX; i++) {
      add(i, 1, "a");
    }

    assertThat(carried).extracting(List::size).containsExactly(Batcher.COUNT_MAX);
  }

  @Test
  void addTogether_goesTogetherEvenIfNothingIsOnItsWay() {
    batcher.addTogether(
        () -> {
          add(1, 1, "a");
          add(2, 1, "a");
          add(3, 1, "a");
        });

    assertThat(carried).containsExactly(List.of(1, 2, 3));
  }

  @Test
  void add_theCarrierFails_itsLotIsOverAndTheOthersAreHandedOnAllTheSame() {
    List<Integer> others = new ArrayList<>();
    Batcher<One> failing =
        new Batcher<>(
            () -> Batcher.PipelineDepth.ONE_BATCH,
            Runnable::run,
            (batch, inFlight) -> {
              if (batch.get(0).kind().equals("bad")) {
                throw new IllegalStateException("on purpose");
              }
              others.add(batch.get(0).number());
            },
            () -> nanos);

    assertThatThrownBy(() -> failing.add(new One(1, 1, "bad")))
        .isInstanceOf(IllegalStateException.class);
    failing.add(new One(2, 1, "good"));
    assertThat(others).containsExactly(2);
  }

  /** An error has kept somebody from telling it. */
  @Test
  void add_nobodyReportsTheEndOfABatch_theNextDoesNotWaitForEver() {
    fillTheWay();
    add(1, 1, "a");
    nanos = Batcher.TIMEOUT.toNanos();
    add(2, 1, "a");
    assertThat(carried).isEmpty();

    nanos++;
    add(3, 1, "a");
    assertThat(carried).containsExactly(List.of(1, 2, 3));

    onTheirWay.remove().run();
    add(4, 1, "a");
    assertThat(carried).as("the end of the first says nothing of the second").hasSize(1);
  }

  @Test
  void add_noThreadCanBeStarted_theNextLotIsHandedOnAllTheSame() {
    List<Integer> batches = new ArrayList<>();
    List<Batcher<One>> starved = new ArrayList<>();
    starved.add(
        new Batcher<>(
            () -> Batcher.PipelineDepth.ONE_BATCH,
            task -> {
              throw new OutOfMemoryError("unable to create native thread");
            },
            (batch, inFlight) -> {
              batches.add(batch.get(0).number());
              if (batch.get(0).number() == 1) {
                starved.get(0).add(new One(2, 1, "meanwhile"));
              }
              inFlight.end();
            },
            () -> nanos));

    assertThatCode(() -> starved.get(0).add(new One(1, 1, "a"))).doesNotThrowAnyException();
    starved.get(0).add(new One(3, 1, "a"));
    assertThat(batches).containsExactly(1, 2, 3);
  }

  @Test
  void add_executorHasEndedAndManyWait_doNotFillTheStack() {
    int[] carriedOn = {0};
    Batcher<One> rejected =
        new Batcher<>(
            () -> Batcher.PipelineDepth.ONE_BATCH,
            task -> {
              throw new RejectedExecutionException();
            },
            (batch, inFlight) -> {
              carriedOn[0]++;
              inFlight.end();
            },
            () -> nanos);

    rejected.addTogether(
        () -> {
          for (int i = 0; i < 100_000; i++) {
            rejected.add(new One(i, 1, i % 2 == 0 ? "a" : "b"));
          }
        });

    assertThat(carriedOn[0]).isEqualTo(100_000);
  }

  @Test
  void add_manyThreads_eachIsHandedOnOnceAndInTheOrderOfItsThread() throws Exception {
    int threads = 4;
    int each = 50_000;
    CountDownLatch left = new CountDownLatch(threads * each);
    int[] last = new int[threads];
    List<String> disorder = new ArrayList<>();
    ExecutorService pool = Executors.newFixedThreadPool(2);
    try {
      Batcher<One> shared =
          new Batcher<>(
              () -> Batcher.PipelineDepth.ONE_BATCH,
              pool,
              (batch, inFlight) -> {
                for (One one : batch) {
                  int thread = Integer.parseInt(one.kind());
                  if (one.number() != ++last[thread]) {
                    disorder.add(one.toString());
                  }
                  left.countDown();
                }
                Tasks.executeOrRun(pool, inFlight::end);
              },
              () -> nanos);
      for (int t = 0; t < threads; t++) {
        String kind = String.valueOf(t);
        new Thread(
                () -> {
                  for (int i = 1; i <= each; i++) {
                    shared.add(new One(i, 1, kind));
                  }
                })
            .start();
      }
      left.await();
    } finally {
      pool.shutdown();
    }

    assertThat(disorder).isEmpty();
  }
}
