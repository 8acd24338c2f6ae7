package io.replistore.bench.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Sort;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Prints what operations cost on a fresh store, and on one where many keys came and went under the
 * same prefixes, lock and queue. The first argument is their number, a million by default. A second
 * one ages only {@code random}, {@code sequential}, {@code lock} or {@code queue}.
 *
 * <p>A thread writes to the listed prefixes throughout, and each list follows writes of its own.
 * The two stores take turns, so that the JIT compiler and the machine's load affect both alike.
 */
public final class AgedStoreReport {
  private static final int BATCH = 100;
  private static final int TURNS = 1_000;
  private static final int EVENTS = 20_000;
  private static final String VALUE = "running";
  private static final String RANDOM = "/random/";
  private static final String SEQUENTIAL = "/sequential/";
  private static final List<String> PREFIXES = List.of(RANDOM, SEQUENTIAL);

  private AgedStoreReport() {}

  public static void main(String[] args) {
    run(args.length == 0 ? 1_000_000 : Integer.parseInt(args[0]), args.length < 2 ? "" : args[1]);
  }

  private static void run(int past, String only) {
    System.out.println(
        "| store | operation | fresh, median us | aged, median us | ratio | first call, ms |");
    System.out.println("|---|---|--:|--:|--:|--:|");
    try (ScratchDirectory directory = new ScratchDirectory()) {
      try (Subject aged = new Subject(directory)) {
        List<String> recipes = aged.recipePrefixes();
        aged.fill(10 * EVENTS);
        aged.age(
            Stream.concat(PREFIXES.stream(), recipes.stream())
                .filter(prefix -> prefix.contains(only))
                .toList(),
            past);
        compare("aged", aged);
      }
      try (Subject aged = new Subject(directory)) {
        compare("restarted", aged);
        Revision newest = aged.store.kv().put("/compacted", VALUE).revision();
        aged.store.kv().compact(newest, o -> o.physically().timeout(Duration.ofMinutes(10)));
        compare("compacted", aged);
      }
    }
  }

  private static void compare(String state, Subject aged) {
    try (ScratchDirectory directory = new ScratchDirectory();
        Subject fresh = new Subject(directory)) {
      fresh.fill(EVENTS);
      aged.nanos.clear();
      takeTurns(List.of(fresh, aged));
      fresh.nanos.forEach((row, times) -> print(state + " | " + row, times, aged.times(row)));
    }
  }

  private static void takeTurns(List<Subject> subjects) {
    AtomicBoolean isOver = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          while (!isOver.get()) {
            subjects.forEach(subject -> PREFIXES.forEach(prefix -> subject.churn(prefix, 1)));
            LockSupport.parkNanos(1_000_000);
          }
        });
    try {
      for (int turn = 0; turn < TURNS; turn++) {
        subjects.forEach(Subject::turn);
      }
    } finally {
      isOver.set(true);
      writer.join();
    }
  }

  private static void print(String row, List<Long> fresh, List<Long> aged) {
    double before = medianMicros(fresh);
    double after = medianMicros(aged);
    System.out.printf(
        Locale.ROOT,
        "| %s | %.0f | %.0f | %.2fx | %.1f |%n",
        row,
        before,
        after,
        after / before,
        aged.getFirst() / 1e6);
  }

  private static double medianMicros(List<Long> nanos) {
    return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1e3;
  }

  /** A store and its measurements. */
  private static final class Subject implements AutoCloseable {
    private static final AtomicLong NAMES = new AtomicLong(1_000_000_000);

    final ReplicatedStore store;
    final Map<String, List<Long>> nanos = new LinkedHashMap<>();
    private final FencedLock lock;
    private final SharedQueue queue;
    private QueueConsumer consumer;

    Subject(ScratchDirectory directory) {
      store =
          LocalStore.open(
              RocksDbStorage.open(directory.path(), RocksDbOptions.DEFAULT),
              StoreLimits.DEFAULT,
              Optional.empty(),
              AutoCompaction.nearQuota(),
              MemoryBudget.onHeap());
      lock = store.coordination().lock("lock");
      queue = store.coordination().queue("queue");
      consumer = queue.consumer();
    }

    void fill(int events) {
      PREFIXES.forEach(prefix -> put(prefix, 100));
      for (int i = 0; i < events; i += BATCH) {
        put("/events/", BATCH);
      }
    }

    /** The prefixes of the lock's holders and of the queue's items. The store must be empty. */
    List<String> recipePrefixes() {
      var held = lock.lock(Duration.ofMinutes(1));
      queue.add("item");
      List<String> keys = store.kv().stream(KeyRange.all()).map(each -> each.key().utf8()).toList();
      take();
      held.close();
      return Stream.of("/lock/", "/item/")
          .map(part -> keys.stream().filter(key -> key.contains(part)).findFirst().orElseThrow())
          .map(key -> key.substring(0, key.lastIndexOf('/') + 1))
          .toList();
    }

    /**
     * Writes the keys of the recipes directly and in batches, which is far faster than using them.
     */
    void age(List<String> prefixes, int past) {
      consumer.close();
      System.err.println("aging " + prefixes);
      for (int done = 0; done < past; done += BATCH) {
        prefixes.forEach(prefix -> churn(prefix, BATCH));
      }
      consumer = queue.consumer();
    }

    private List<String> put(String prefix, int count) {
      List<String> keys =
          Stream.generate(() ->
                  prefix + (prefix.equals(RANDOM) ? UUID.randomUUID() : NAMES.incrementAndGet()))
              .limit(count)
              .toList();
      store.txn().then(keys.stream().map(key -> Op.put(key, VALUE)).toArray(Op[]::new)).commit();
      return keys;
    }

    /** Creates and deletes keys, and returns the last revision at which they existed. */
    Revision churn(String prefix, int count) {
      Op[] deletes = put(prefix, count).stream().map(Op::delete).toArray(Op[]::new);
      return Revision.of(store.txn().then(deletes).commit().revision().value() - 1);
    }

    private void lockAndUnlock() {
      lock.lock(Duration.ofMinutes(1)).close();
    }

    private void take() {
      try (Claim claim = consumer.take(Duration.ofMinutes(1)).orElseThrow()) {
        claim.complete();
      }
    }

    void turn() {
      for (String prefix : PREFIXES) {
        KeyRange range = KeyRange.prefix(prefix);
        String keys = " 100 " + prefix.replace("/", "") + " keys";
        churn(prefix, 1);
        time("list" + keys, () -> store.kv().range(range));
        Revision recent = churn(prefix, 1);
        time(
            "list" + keys + ", recent revision",
            () -> store.kv().range(range, o -> o.atRevision(recent)));
      }
      time("lock and unlock", this::lockAndUnlock);
      time("queue add", () -> queue.add("item"));
      time("queue take and complete", this::take);
      put("/events/", 1);
      Sort lastFirst = Sort.descending(Sort.Target.KEY);
      time(
          "last of 200,000 / 20,000 keys",
          () -> store.kv().range(KeyRange.prefix("/events/"), o -> o.sort(lastFirst).limit(1)));
    }

    private void time(String row, Runnable operation) {
      long begin = System.nanoTime();
      operation.run();
      long elapsed = System.nanoTime() - begin;
      times(row).add(elapsed);
    }

    List<Long> times(String row) {
      return nanos.computeIfAbsent(row, absent -> new ArrayList<>());
    }

    @Override
    public void close() {
      consumer.close();
      store.close();
    }
  }
}
