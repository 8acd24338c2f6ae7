package io.replistore.core.internal.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmResult;
import io.replistore.core.InMemoryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Concurrent transactions. {@code -Dreplistore.seed=42} runs only that seed's plan. */
class StmThreadsTest {
  private static final int THREADS = 4;
  private static final int RUNS = 150;
  private static final int KEYS = 6;

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, 2) : LongStream.of(one);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void transfers_ofManyThreads_keepTheSum(long seed) throws Exception {
    try (ReplicatedStore store = InMemoryStore.create()) {
      Stm stm = store.coordination().stm();
      stm.run(tx -> {
        for (int i = 0; i < KEYS; i++) {
          tx.put("/account/" + i, "100");
        }
      });

      inThreads(
          seed,
          random -> {
            if (random.nextInt(3) == 0) {
              assertThat(sum(stm)).isEqualTo(100L * KEYS);
            } else {
              transfer(stm, random.nextInt(KEYS), random.nextInt(KEYS), random.nextInt(50));
            }
          });

      assertThat(sum(stm)).isEqualTo(100L * KEYS);
    }
  }

  private static void transfer(Stm stm, int from, int to, int amount) {
    stm.run(tx -> {
      long have = Long.parseLong(tx.get("/account/" + from).orElseThrow());
      if (have >= amount) {
        tx.put("/account/" + from, Long.toString(have - amount));
        long there = Long.parseLong(tx.get("/account/" + to).orElseThrow());
        tx.put("/account/" + to, Long.toString(there + amount));
      }
    });
  }

  private static long sum(Stm stm) {
    return stm.call(
            tx -> {
              long sum = 0;
              for (int i = 0; i < KEYS; i++) {
                sum += Long.parseLong(tx.get("/account/" + i).orElseThrow());
              }
              return sum;
            })
        .value();
  }

  /** The reads and writes of one transaction. */
  private record Done(
      Revision revision, Map<String, String> reads, Map<String, String> writes, boolean writer) {}

  /**
   * All reads must be consistent with serial execution in revision order, with read-only
   * transactions after the writer of the same revision.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void randomTransactions_ofManyThreads_areSerializableInRevisionOrder(long seed) throws Exception {
    List<Done> all = Collections.synchronizedList(new ArrayList<>());
    try (ReplicatedStore store = InMemoryStore.create()) {
      Stm stm = store.coordination().stm();
      inThreads(seed, random -> all.add(runRandom(stm, random)));
    }

    List<Done> inOrder = new ArrayList<>(all);
    inOrder.sort(Comparator.comparing(Done::revision).thenComparing(done -> !done.writer()));
    Map<String, String> model = new HashMap<>();
    for (Done done : inOrder) {
      done.reads()
          .forEach((key, value) ->
              assertThat(value)
                  .as("seed %d, revision %s, %s", seed, done.revision(), key)
                  .isEqualTo(model.getOrDefault(key, "none")));
      model.putAll(done.writes());
    }
    assertThat(inOrder).hasSize(THREADS * RUNS);
  }

  private static Done runRandom(Stm stm, Random random) {
    List<String> reads =
        random.ints(1 + random.nextInt(3), 0, KEYS).mapToObj(i -> "/k" + i).toList();
    List<String> writes = random.ints(random.nextInt(3), 0, KEYS).mapToObj(i -> "/k" + i).toList();
    String value = Long.toString(random.nextLong());
    StmResult<Map<String, String>> result =
        stm.call(tx -> {
          Map<String, String> seen = new HashMap<>();
          reads.forEach(key -> seen.put(key, tx.get(key).orElse("none")));
          writes.forEach(key -> tx.put(key, value));
          return seen;
        });
    Map<String, String> written = new HashMap<>();
    writes.forEach(key -> written.put(key, value));
    return new Done(result.revision(), result.value(), written, !writes.isEmpty());
  }

  private interface Step {
    void run(Random random);
  }

  private static void inThreads(long seed, Step step) throws Exception {
    ExecutorService executor = Executors.newFixedThreadPool(THREADS);
    try {
      List<Callable<Void>> tasks = new ArrayList<>();
      for (int thread = 0; thread < THREADS; thread++) {
        Random random = new Random(seed * THREADS + thread);
        tasks.add(() -> {
          for (int i = 0; i < RUNS; i++) {
            step.run(random);
          }
          return null;
        });
      }
      for (Future<Void> done : executor.invokeAll(tasks)) {
        done.get();
      }
    } finally {
      executor.shutdownNow();
    }
  }
}
