package io.replistore.gateway.memory;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.memory.ByteBudget;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayLimits;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Two members that share a heap, under a load for each {@link Row} that exceeds its limit. All
 * loads run together until every row has been seen full, and then until every row is full again.
 */
final class FullBudgetsProcess {
  static final String FULL = "full: ";
  static final String SURVIVED = "all members still serve";

  private static final Duration TIMEOUT = Duration.ofSeconds(150);
  private static final long MEMORY_BYTES = 128L << 20; // 48 MiB of it on the heap
  private static final MemoryBudget BUDGET = MemoryBudget.ofMember(MEMORY_BYTES);
  private static final Bytes SMALL = incompressible(1_000);
  private static final Bytes LARGE = incompressible(400_000);

  /** The gateway admits 8 requests of the maximum size, which by default is more than the row. */
  private static final GatewayLimits LIMITS = GatewayLimits.DEFAULT.withRequestBytesMax(64 << 10);

  /** Together more than a cache holds. */
  private static final int SMALL_KEYS = (int) (BUDGET.cacheBytes() / SMALL.length());

  private static final int LARGE_KEYS = 15;

  /** Together more than the heap part of a member. */
  private static final int LARGE_WRITES = 125;

  /** The prefix "l", whose values are a response of 6 MB. */
  private static final String RANGE = "{\"key\":\"bA==\",\"range_end\":\"bQ==\"}";

  private final List<Thread> threads = new ArrayList<>();
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private final Set<Row> full = ConcurrentHashMap.newKeySet();
  private final AtomicInteger writes = new AtomicInteger();
  private final CountDownLatch over = new CountDownLatch(1);
  private final List<ReplicatedStore> members;
  private final InetSocketAddress gateway;

  private interface Request {
    void run() throws Exception;
  }

  private FullBudgetsProcess(List<ReplicatedStore> members, InetSocketAddress gateway) {
    this.members = members;
    this.gateway = gateway;
  }

  /** The arguments are a directory, the addresses of two members, and that of the gateway. */
  public static void main(String[] args) throws Exception {
    try (ReplicatedStore a = open("a", args[1], args);
        ReplicatedStore b = open("b", args[2], args);
        EtcdGateway gateway =
            EtcdGateway.open(a, GatewayConfig.builder().listen(args[3]).limits(LIMITS).build())) {
      new FullBudgetsProcess(List.of(a, b), gateway.addresses().get(0)).run();
    }
  }

  private static ReplicatedStore open(String name, String address, String[] args) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("full")
            .self(name, address)
            .peers("a=" + args[1], "b=" + args[2])
            .dataDirectory(Path.of(args[0], name))
            .electionTimeout(Duration.ofSeconds(3))
            .requestTimeout(TIMEOUT)
            .memoryBytes(MEMORY_BYTES)
            .build());
  }

  private void run() throws Exception {
    members.get(0).cluster().awaitReady(TIMEOUT);
    fill(members.get(0));
    for (ReplicatedStore member : members) {
      repeat(() -> readSmallKeys(member));
      Stream.of(Row.values()).forEach(row -> loadOf(row).accept(member));
    }
    awaitAllFull();
    full.clear(); // the first rows may have been full before the last loads had an effect
    awaitAllFull();
    await().atMost(TIMEOUT).until(() -> writes.get() >= LARGE_WRITES);

    over.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
    members.forEach(member -> member.kv().put(Bytes.utf8("last"), LARGE));
    System.out.println(SURVIVED);
    for (Socket client : clients) {
      client.close();
    }
  }

  private void awaitAllFull() {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(full).contains(Row.values()));
  }

  /** Has no default, so that a new row does not compile without a load. */
  private Consumer<ReplicatedStore> loadOf(Row row) {
    return switch (row) {
      case RESPONSES -> this::readLargeRanges;
      case PENDING_WRITES -> this::writeLargeValues;
      case UNAPPLIED_LOG -> this::writeBursts;
      case REPLICATION -> this::sampleReplication;
      case COMMIT_EVENTS -> this::watchLargeCommits;
      case WATCH_EVENTS -> this::watchSlowly;
      case BACKUP -> this::backUp;
      case GATEWAY -> this::stallClients;
    };
  }

  private static void fill(ReplicatedStore store) {
    List<CompletableFuture<?>> puts = new ArrayList<>();
    for (int i = 0; i < SMALL_KEYS; i++) {
      puts.add(store.async().kv().put(Bytes.utf8("s" + i), SMALL, o -> o));
    }
    puts.forEach(CompletableFuture::join);
    for (int i = 0; i < LARGE_KEYS; i++) {
      store.kv().put(Bytes.utf8("l" + i), LARGE);
    }
  }

  /** Fills the key cache and the range cache. */
  private static void readSmallKeys(ReplicatedStore member) {
    for (int i = 0; i < SMALL_KEYS; i++) {
      member.kv().get(Bytes.utf8("s" + i), o -> o.serializable());
      member.kv().range(KeyRange.prefix("s" + i), o -> o.serializable());
    }
  }

  /** Evidence: a rejection. */
  private void readLargeRanges(ReplicatedStore member) {
    for (int i = 0; i < 4; i++) {
      repeat(() -> member.kv().range(KeyRange.prefix("l"), o -> o.serializable()));
    }
  }

  /** Evidence: a rejection. */
  private void writeLargeValues(ReplicatedStore member) {
    for (int i = 0; i < LARGE_KEYS; i++) {
      Bytes key = Bytes.utf8("l" + i);
      repeat(() -> {
        member.kv().put(key, LARGE);
        writes.incrementAndGet();
      });
    }
  }

  /** Evidence: a rejection. The writes are too small to count as pending. */
  private void writeBursts(ReplicatedStore member) {
    Bytes value = Bytes.of(new byte[ByteBudget.SMALL_BYTES - 1_000]);
    repeat(() -> {
      if (!full.contains(Row.UNAPPLIED_LOG) && member.status().isLeader()) {
        List<CompletableFuture<?>> puts = new ArrayList<>();
        while (puts.size() < BUDGET.bytes(Row.UNAPPLIED_LOG) * 3 / 2 / value.length()) {
          puts.add(member.async().kv().put(Bytes.utf8("burst"), value, o -> o));
        }
        puts.forEach(put -> attempt(put::join));
      }
    });
  }

  /** Evidence: the writes of the other loads fill the leader's window. */
  private void sampleReplication(ReplicatedStore member) {
    ReplicationWindow window = new ReplicationWindow(member);
    repeat(5, () -> note(Row.REPLICATION, window.isFull()));
  }

  /** Evidence: a watcher receives an event that is larger than the row. */
  private void watchLargeCommits(ReplicatedStore member) {
    String key = "commit/" + members.indexOf(member);
    long max = BUDGET.bytes(Row.COMMIT_EVENTS);
    Bytes value = Bytes.of(new byte[(int) max / 2 + 1]);
    WatchListener listener =
        signal -> {
          if (signal instanceof WatchSignal.Events events) {
            note(Row.COMMIT_EVENTS, events.events().stream().anyMatch(e -> bytesOf(e) > max));
          }
        };
    var _ = member.watch().prefix(key, o -> o.withPrevious(), listener);
    repeat(() -> member.kv().put(Bytes.utf8(key), value));
  }

  private static long bytesOf(Event event) {
    KeyValue previous = event.previousKeyValue();
    return event.keyValue().value().length() + (previous == null ? 0L : previous.value().length());
  }

  /** Evidence: the watchers' queued events were evicted, so that they must read the history. */
  private void watchSlowly(ReplicatedStore member) {
    int watchers = 15;
    for (int i = 0; i < watchers; i++) {
      var _ = member.watch().prefix("l", signal -> attempt(() -> isOverWithin(1_000)));
    }
    if (members.indexOf(member) > 0) { // the gateway's watchers would count too
      repeat(() -> note(Row.WATCH_EVENTS, member.monitoring().watchersBehind() >= watchers));
    }
  }

  /** Evidence: a backup writes more old versions, which it fetches in batches, than the row. */
  private void backUp(ReplicatedStore member) {
    long current = (long) SMALL_KEYS * SMALL.length() + (long) LARGE_KEYS * LARGE.length();
    class Counter extends OutputStream {
      private long bytes;

      @Override
      public void write(int value) {
        bytes++;
      }

      @Override
      public void write(byte[] values, int offset, int length) {
        bytes += length;
        note(Row.BACKUP, bytes > current + 2 * BUDGET.bytes(Row.BACKUP));
      }
    }
    repeat(() -> member.maintenance().backup(new Counter(), o -> o));
  }

  /** Evidence: a rejection. Clients neither read their responses nor complete their requests. */
  private void stallClients(ReplicatedStore member) {
    if (members.indexOf(member) > 0) {
      return;
    }
    String watch = "{\"create_request\":" + RANGE + "}";
    for (int i = 0; i < 20; i++) {
      attempt(() -> post("/v3/kv/range", RANGE, RANGE.length()));
      attempt(() -> post("/v3/watch", watch, watch.length()));
    }
    String body = "{\"key\":\"AA==\"}" + " ".repeat(60_000);
    repeat(() -> {
      if (full.contains(Row.GATEWAY)) {
        return;
      }
      for (long held = 0; held < BUDGET.bytes(Row.GATEWAY) / 8; held += body.length()) {
        post("/v3/kv/range", body, body.length() + 1); // the part for requests
      }
      // Only a complete request gets its rejection. Left open, probes use up connectionsMax.
      try (Socket probe = post("/v3/kv/range", body, body.length())) {
        probe.setSoTimeout(5_000);
        byte[] response = new byte[4_096];
        int length = Math.max(0, probe.getInputStream().read(response));
        note(Row.GATEWAY, new String(response, 0, length, US_ASCII).contains("pendingBytesMax"));
      }
    });
  }

  private Socket post(String path, String body, int length) throws IOException {
    Socket client = new Socket(gateway.getAddress(), gateway.getPort());
    clients.add(client);
    String request = "POST " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: " + length;
    client.getOutputStream().write((request + "\r\n\r\n" + body).getBytes(US_ASCII));
    return client;
  }

  private void note(Row row, boolean isFull) {
    if (isFull && full.add(row)) {
      System.out.println(FULL + row + " at " + LocalTime.now(ZoneOffset.UTC));
    }
  }

  private void repeat(Request request) {
    repeat(150, request); // leaves CPU to the members
  }

  private void repeat(int pauseMillis, Request request) {
    Thread thread =
        new Thread(() -> {
          while (over.getCount() > 0) {
            attempt(request);
            attempt(() -> isOverWithin(pauseMillis));
          }
        });
    thread.setDaemon(true);
    thread.start();
    threads.add(thread);
  }

  private boolean isOverWithin(int millis) throws InterruptedException {
    return over.await(millis, TimeUnit.MILLISECONDS);
  }

  private void attempt(Request request) {
    try {
      request.run();
    } catch (Exception e) {
      if ((e instanceof CompletionException ? e.getCause() : e)
          instanceof OverloadedException rejection) {
        note(Row.RESPONSES, rejection.limit().contains("responses"));
        note(Row.PENDING_WRITES, rejection.limit().contains("pending writes"));
        note(Row.UNAPPLIED_LOG, rejection.limit().contains("wait to be applied"));
      } else {
        System.out.println(e); // such as an election on a busy machine; the last puts must succeed
      }
    }
  }

  private static Bytes incompressible(int length) {
    byte[] bytes = new byte[length];
    new Random(1).nextBytes(bytes);
    return Bytes.of(bytes);
  }
}
