package io.replistore.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Two members that share a heap, under more load than their budgets admit: large writes and reads,
 * blocked listeners, backups, and gateway clients that do not read.
 */
final class FullBudgetsProcess {
  static final String SURVIVED = "all members still serve";

  private static final Duration TIMEOUT = Duration.ofSeconds(150);
  private static final Bytes LARGE = Bytes.of(new byte[400_000]);
  private static final Bytes SMALL = Bytes.of(new byte[1_000]);
  private static final int SMALL_KEYS = 3_000;

  /** Together more than the heap part of a member. */
  private static final int LARGE_WRITES = 125;

  /** The prefix "l", whose 15 values are a response of 6 MB. */
  private static final String RANGE = "{\"key\":\"bA==\",\"range_end\":\"bQ==\"}";

  private final List<Thread> threads = new ArrayList<>();
  private final List<Socket> clients = new ArrayList<>();
  private final Semaphore listeners = new Semaphore(0);
  private final AtomicInteger writes = new AtomicInteger();
  private final AtomicInteger backups = new AtomicInteger();
  private volatile boolean hasRejectedWrite;
  private volatile boolean hasRejectedRead;
  private volatile boolean isOver;

  private FullBudgetsProcess() {}

  /** The arguments are a directory, the addresses of two members, and that of the gateway. */
  public static void main(String[] args) throws Exception {
    try (ReplicatedStore a = open("a", args[1], args);
        ReplicatedStore b = open("b", args[2], args);
        EtcdGateway gateway =
            EtcdGateway.open(a, GatewayConfig.builder().listen(args[3]).build())) {
      new FullBudgetsProcess().run(List.of(a, b), gateway.addresses().get(0));
    }
  }

  private static ReplicatedStore open(String name, String address, String[] args) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("full")
            .self(name, address)
            .peers("a=" + args[1], "b=" + args[2])
            .dataDirectory(Path.of(args[0], name))
            .electionTimeout(Duration.ofSeconds(1))
            .requestTimeout(TIMEOUT)
            .memoryBytes(128L << 20) // 48 MiB of it on the heap
            .build());
  }

  private void run(List<ReplicatedStore> members, InetSocketAddress gateway) throws Exception {
    ReplicatedStore first = members.get(0);
    first.cluster().awaitReady(TIMEOUT);
    fill(first);
    for (int i = 0; i < 20; i++) {
      postWithoutReading(gateway, "/v3/kv/range", RANGE);
      postWithoutReading(gateway, "/v3/watch", "{\"create_request\":" + RANGE + "}");
    }
    members.forEach(this::load);
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                writes.get() >= LARGE_WRITES
                    && backups.get() > 0
                    && hasRejectedWrite
                    && hasRejectedRead
                    && first.monitoring().watchersBehind() > 0);
    isOver = true;
    for (Thread thread : threads) {
      thread.join();
    }
    members.forEach(member -> member.kv().put(Bytes.utf8("last"), LARGE));
    System.out.println(SURVIVED);
    listeners.release(Integer.MAX_VALUE / 2);
    for (Socket client : clients) {
      client.close();
    }
  }

  private static void fill(ReplicatedStore store) {
    List<CompletableFuture<?>> puts = new ArrayList<>();
    for (int i = 0; i < SMALL_KEYS; i++) {
      puts.add(store.async().kv().put(Bytes.utf8("s" + i), SMALL, o -> o));
    }
    puts.forEach(CompletableFuture::join);
    for (int i = 0; i < 15; i++) {
      store.kv().put(Bytes.utf8("l" + i), LARGE);
    }
  }

  private void load(ReplicatedStore member) {
    for (int i = 0; i < 15; i++) {
      Bytes key = Bytes.utf8("l" + i);
      var unused = member.watch().prefix("l", signal -> listeners.acquireUninterruptibly());
      repeat(
          () -> {
            member.kv().put(key, LARGE);
            writes.incrementAndGet();
          });
    }
    for (int i = 0; i < 4; i++) {
      repeat(() -> member.kv().range(KeyRange.prefix("l"), o -> o.serializable()));
    }
    repeat(
        () -> {
          for (int i = 0; i < SMALL_KEYS; i++) { // fills the key cache and the range cache
            member.kv().get(Bytes.utf8("s" + i), o -> o.serializable());
            member.kv().range(KeyRange.prefix("s" + i), o -> o.serializable());
          }
        });
    repeat(
        () -> {
          member.maintenance().backup(OutputStream.nullOutputStream(), o -> o);
          backups.incrementAndGet();
        });
  }

  private void repeat(Runnable request) {
    Thread thread =
        new Thread(
            () -> {
              while (!isOver) {
                attempt(request);
                LockSupport.parkNanos(150_000_000); // leaves CPU to the members
              }
            });
    thread.setDaemon(true);
    thread.start();
    threads.add(thread);
  }

  private void attempt(Runnable request) {
    try {
      request.run();
    } catch (OverloadedException e) {
      if (e.limit().contains("pending writes")) {
        hasRejectedWrite = true;
      } else if (e.limit().contains("responses")) {
        hasRejectedRead = true;
      }
    } catch (StoreException e) {
      System.out.println(e); // such as an election on a busy machine; the last puts must succeed
    }
  }

  private void postWithoutReading(InetSocketAddress gateway, String path, String json)
      throws IOException {
    Socket client = new Socket(gateway.getAddress(), gateway.getPort());
    clients.add(client);
    String request =
        "POST " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: " + json.length();
    client.getOutputStream().write((request + "\r\n\r\n" + json).getBytes(US_ASCII));
  }
}
