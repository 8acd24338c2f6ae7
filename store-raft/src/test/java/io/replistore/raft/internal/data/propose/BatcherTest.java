package io.replistore.raft.internal.data.propose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.common.threads.Tasks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class BatcherTest {
  private record TestItem(int number, int length, String kind) implements Batcher.Item<TestItem> {
    @Override
    public boolean goesWith(TestItem first) {
      return kind.equals(first.kind);
    }
  }

  private final List<List<Integer>> sent = new ArrayList<>();
  private final ArrayDeque<Runnable> pendingBatches = new ArrayDeque<>();
  private Batcher.PipelineDepth space = Batcher.PipelineDepth.SHALLOW;
  private long nanos;
  private final Batcher<TestItem> batcher =
      new Batcher<>(
          () -> space,
          Runnable::run,
          (batch, inFlight) -> {
            sent.add(batch.stream().map(TestItem::number).toList());
            pendingBatches.add(inFlight::end);
          },
          () -> nanos);

  private void add(int number, int length, String kind) {
    batcher.add(new TestItem(number, length, kind));
  }

  /** Sends one batch so that the next has to wait, and clears the record of it. */
  private void fillPipeline() {
    batcher.addTogether(() -> {
      add(0, 1, "first");
      add(0, 1, "first");
    });
    assertThat(sent).hasSize(1);
    sent.clear();
  }

  private void endAll() {
    while (!pendingBatches.isEmpty()) {
      pendingBatches.remove().run();
    }
  }

  @Test
  void add_pipelineIsFull_nextItemsAreBatchedInOrderWhenOneCompletes() {
    fillPipeline();
    add(1, 1, "a");
    add(2, 1, "a");
    add(3, 1, "a");
    assertThat(sent).isEmpty();

    pendingBatches.remove().run();
    assertThat(sent).containsExactly(List.of(1, 2, 3));
    endAll();
    add(4, 1, "a");
    assertThat(sent).containsExactly(List.of(1, 2, 3), List.of(4));
  }

  @Test
  void add_oneItemInFlight_onlyTheSecondDoesNotWait() {
    add(1, 1, "a");
    add(2, 1, "a");
    add(3, 1, "a");

    assertThat(sent).containsExactly(List.of(1), List.of(2));
  }

  @Test
  void add_deeperPipeline_firstItemsDoNotWaitAndTheNextAreBatched() {
    space = Batcher.PipelineDepth.SEVERAL;
    for (int i = 1; i <= space.items + 2; i++) {
      add(i, 1, "a");
    }
    assertThat(sent).hasSize(space.items);

    while (pendingBatches.size() >= space.batches) {
      pendingBatches.remove().run();
    }
    assertThat(sent).last().isEqualTo(List.of(space.items + 1, space.items + 2));
  }

  @Test
  void end_callersReturn_batchesThemWithTheWaitingItems() {
    ArrayDeque<TestItem> returning =
        new ArrayDeque<>(List.of(new TestItem(3, 1, "a"), new TestItem(4, 1, "a")));
    List<Batcher<TestItem>> lingering = new ArrayList<>();
    List<Batcher.InFlightBatch> inFlightBatches = new ArrayList<>();
    lingering.add(
        new Batcher<>(
            () -> Batcher.PipelineDepth.SHALLOW,
            Runnable::run,
            (batch, inFlight) -> {
              sent.add(batch.stream().map(TestItem::number).toList());
              inFlightBatches.add(inFlight);
            },
            () -> nanos,
            new BatchLinger(() -> 0, () -> lingering.get(0).add(returning.remove()))));
    lingering
        .get(0)
        .addTogether(
            () -> List.of(0, 1).forEach(i -> lingering.get(0).add(new TestItem(i, 1, "a"))));
    lingering.get(0).add(new TestItem(2, 1, "a"));

    inFlightBatches.get(0).expect(2);
    inFlightBatches.get(0).end();
    assertThat(sent).containsExactly(List.of(0, 1), List.of(2, 3, 4));
  }

  @Test
  void add_incompatibleItems_areSeparateBatches() {
    fillPipeline();
    add(1, 1, "a");
    add(2, 1, "b");
    add(3, 1, "b");
    add(4, 1, "a");
    endAll();

    assertThat(sent).containsExactly(List.of(1), List.of(2, 3), List.of(4));
  }

  @Test
  void add_enoughBytesForABatch_doesNotWait() {
    fillPipeline();
    add(1, 1, "a");
    add(2, Batcher.BYTES_MAX, "a");
    add(3, 1, "a");

    assertThat(sent).containsExactly(List.of(1), List.of(2));
  }

  @Test
  void add_enoughItemsForABatch_doesNotWait() {
    fillPipeline();
    for (int i = 0; i <= Batcher.COUNT_MAX; i++) {
      add(i, 1, "a");
    }

    assertThat(sent).extracting(List::size).containsExactly(Batcher.COUNT_MAX);
  }

  @Test
  void addTogether_isOneBatchEvenIfNothingIsInFlight() {
    batcher.addTogether(() -> {
      add(1, 1, "a");
      add(2, 1, "a");
      add(3, 1, "a");
    });

    assertThat(sent).containsExactly(List.of(1, 2, 3));
  }

  @Test
  void add_senderFails_endsItsBatchAndStillSendsTheOthers() {
    List<Integer> others = new ArrayList<>();
    Batcher<TestItem> failing =
        new Batcher<>(
            () -> Batcher.PipelineDepth.SHALLOW,
            Runnable::run,
            (batch, inFlight) -> {
              if (batch.get(0).kind().equals("bad")) {
                throw new IllegalStateException("on purpose");
              }
              others.add(batch.get(0).number());
            },
            () -> nanos);

    assertThatThrownBy(() -> failing.add(new TestItem(1, 1, "bad")))
        .isInstanceOf(IllegalStateException.class);
    failing.add(new TestItem(2, 1, "good"));
    assertThat(others).containsExactly(2);
  }

  /** An error prevented the completion from being reported. */
  @Test
  void add_batchNeverCompletes_theNextDoesNotWaitForever() {
    fillPipeline();
    add(1, 1, "a");
    nanos = Batcher.TIMEOUT.toNanos();
    add(2, 1, "a");
    assertThat(sent).isEmpty();

    nanos++;
    add(3, 1, "a");
    assertThat(sent).containsExactly(List.of(1, 2, 3));

    pendingBatches.remove().run();
    add(4, 1, "a");
    assertThat(sent).as("completing the first batch does not complete the second").hasSize(1);
  }

  @Test
  void add_threadCreationFails_stillSendsTheNextBatch() {
    List<Integer> batches = new ArrayList<>();
    List<Batcher<TestItem>> starved = new ArrayList<>();
    starved.add(
        new Batcher<>(
            () -> Batcher.PipelineDepth.SHALLOW,
            task -> {
              throw new OutOfMemoryError("unable to create native thread");
            },
            (batch, inFlight) -> {
              batches.add(batch.get(0).number());
              if (batch.get(0).number() == 1) {
                starved.get(0).add(new TestItem(2, 1, "meanwhile"));
              }
              inFlight.end();
            },
            () -> nanos));

    assertThatCode(() -> starved.get(0).add(new TestItem(1, 1, "a"))).doesNotThrowAnyException();
    starved.get(0).add(new TestItem(3, 1, "a"));
    assertThat(batches).containsExactly(1, 2, 3);
  }

  @Test
  void add_executorIsShutDownAndManyWait_doesNotOverflowTheStack() {
    int[] carriedOn = {0};
    Batcher<TestItem> rejected =
        new Batcher<>(
            () -> Batcher.PipelineDepth.SHALLOW,
            task -> {
              throw new RejectedExecutionException();
            },
            (batch, inFlight) -> {
              carriedOn[0]++;
              inFlight.end();
            },
            () -> nanos);

    rejected.addTogether(() -> {
      for (int i = 0; i < 100_000; i++) {
        rejected.add(new TestItem(i, 1, i % 2 == 0 ? "a" : "b"));
      }
    });

    assertThat(carriedOn[0]).isEqualTo(100_000);
  }

  @Test
  void add_manyThreads_sendsEachItemOnceInPerThreadOrder() throws Exception {
    int threads = 4;
    int each = 50_000;
    CountDownLatch left = new CountDownLatch(threads * each);
    int[] last = new int[threads];
    List<String> disorder = new ArrayList<>();
    ExecutorService pool = Executors.newFixedThreadPool(2);
    try {
      Batcher<TestItem> shared =
          new Batcher<>(
              () -> Batcher.PipelineDepth.SHALLOW,
              pool,
              (batch, inFlight) -> {
                for (TestItem one : batch) {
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
                    shared.add(new TestItem(i, 1, kind));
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
