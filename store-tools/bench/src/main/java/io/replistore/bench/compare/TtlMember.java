package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.watch.Watcher;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * A member of a {@link TtlCluster}, with default options but a longer timeout. It responds to each
 * line with a number.
 */
final class TtlMember {
  private static final int KEYS_PER_TXN = 100;
  private static final int TXNS_IN_FLIGHT = 8;

  private final ReplicatedStore store;
  private final AtomicLong lostSessions = new AtomicLong();
  private CompletableFuture<Long> lateness = new CompletableFuture<>();

  /** The first word of a line. */
  enum Request {
    /** Puts keys: their prefix, count, and TTL in ms or 0. */
    FILL,
    /** The same with keys that all expire that long from now. */
    FILL_TOGETHER,
    /** Puts one key, and retries until that succeeds. */
    PUT,
    /** Puts until the number of leases is below the argument; returns the longest put in ms. */
    PUT_WHILE_EXPIRING,
    LOST_SESSIONS,
    /** Puts a key with this TTL in ms, for {@link #LATENESS}. */
    MARK,
    /** Waits until the marked key expires, and returns how many ms late that was. */
    LATENESS,
    HEAP,
    APPLIED_INDEX,
    LEADER,
    LEAD
  }

  private TtlMember(ReplicatedStore store) {
    this.store = store;
  }

  /**
   * Runs until the input ends.
   *
   * @param args the directory, this member's name and address, and those of all members
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    String[] self = args[1].split("=", 2);
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("bench")
            .self(self[0], self[1])
            .peers(Arrays.copyOfRange(args, 2, args.length))
            .dataDirectory(Path.of(args[0], self[0]))
            .requestTimeout(Duration.ofSeconds(30))
            .build();
    try (ReplicatedStore store = RaftStore.open(config)) {
      TtlMember member = new TtlMember(store);
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        System.out.println(member.response(line.split(" ", -1)));
      }
    }
  }

  private long response(String[] words) throws InterruptedException {
    String last = words[words.length - 1];
    return switch (Request.valueOf(words[0])) {
      case FILL -> fill(words[1], Integer.parseInt(words[2]), () -> Long.parseLong(last));
      case FILL_TOGETHER -> {
        long deadline = millis() + Long.parseLong(last);
        yield fill(words[1], Integer.parseInt(words[2]), () -> deadline - millis());
      }
      case PUT -> retried(() -> store.kv().put("/any", "put").revision().value());
      case PUT_WHILE_EXPIRING -> putWhileExpiring(Long.parseLong(last));
      case LOST_SESSIONS -> lostSessions.get();
      case MARK -> mark(Long.parseLong(last));
      case LATENESS -> lateness.join();
      case HEAP -> {
        System.gc();
        yield ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      }
      case APPLIED_INDEX -> store.status().appliedIndex();
      case LEADER -> Long.parseLong(store.cluster().leader().orElseThrow().name().substring(1));
      case LEAD -> {
        Replistore.lead(store, store.cluster().self());
        yield 0;
      }
    };
  }

  private static long millis() {
    return System.nanoTime() / 1_000_000;
  }

  private static long retried(LongSupplier request) throws InterruptedException {
    while (true) {
      try {
        return request.getAsLong();
      } catch (UnavailableException | IndeterminateException e) {
        Thread.sleep(10);
      }
    }
  }

  /** The keys are in no order, like tokens. Returns the milliseconds that it took. */
  private long fill(String prefix, int count, LongSupplier ttlMillis) {
    long began = millis();
    ArrayDeque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
    for (int from = 0; from < count; from += KEYS_PER_TXN) {
      Duration ttl = Duration.ofMillis(ttlMillis.getAsLong());
      List<Op> puts =
          IntStream.range(from, from + KEYS_PER_TXN)
              .mapToObj(i -> prefix + Long.toHexString(i * 0x9E3779B97F4A7C15L))
              .<Op>map(key -> Op.put(key, "ok", o -> ttl.isZero() ? o : o.ttl(ttl)))
              .toList();
      inFlight.add(store.async().txn(new TxnRequest(List.of(), puts, List.of())));
      if (inFlight.size() == TXNS_IN_FLIGHT) {
        inFlight.remove().join();
      }
    }
    inFlight.forEach(CompletableFuture::join);
    return millis() - began;
  }

  private long putWhileExpiring(long leases) throws InterruptedException {
    long longest = 0;
    try (Session session = store.coordination().openSession(o -> o.ttl(Duration.ofSeconds(3)))) {
      while (store.monitoring().leases() >= leases) {
        long began = millis();
        store.kv().put("/any", "put");
        longest = Math.max(longest, millis() - began);
        Thread.sleep(20);
      }
      lostSessions.addAndGet(session.isAlive() ? 0 : 1);
    }
    return longest;
  }

  private long mark(long ttlMillis) {
    String key = "/marked/" + System.nanoTime();
    CompletableFuture<Long> deletedAt = new CompletableFuture<>();
    Watcher watcher =
        store
            .watch()
            .prefix(
                key,
                o -> o.withoutPuts(),
                signal -> signal.events().forEach(event -> deletedAt.complete(millis())));
    long due = millis() + ttlMillis;
    store.kv().put(key, "", o -> o.ttl(Duration.ofMillis(ttlMillis)));
    lateness =
        deletedAt.thenApplyAsync(at -> {
          watcher.close();
          return at - due;
        });
    return 0;
  }
}
