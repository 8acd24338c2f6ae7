package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.kv.PutResult;
import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.node.InlineAppend;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.shaded.disruptor.RingBuffer;
import io.replistore.raft.shaded.lang.ParkingWait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which thread appends to the leader's log, on a real network. */
class InlineAppendTest {
  private static final String NETWORK = "replistore-a-network";
  private static final String LONG = "v".repeat(3 * InlineAppend.BYTES_MAX);

  @TempDir Path directory;

  private final List<String> appenders = new CopyOnWriteArrayList<>();
  private ReplicatedStore store;
  private JRaftNode node;

  @BeforeEach
  void open() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("append-at-once")
            .self("a", "127.0.0.1:" + LoopbackPorts.free(1).get(0))
            .requestTimeout(Duration.ofMinutes(1))
            .dataDirectory(directory)
            .build();
    RaftMember member = RaftMember.open(config, MemberEnvironment.real(config));
    store = member.store();
    store.kv().put("k", "first");
    node = member.node().get();
    node.progress()
        .log()
        .addLastLogIndexListener(index -> appenders.add(Thread.currentThread().getName()));
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** Not every put, because timers occasionally hold the node's lock. */
  @Test
  void put_small_isAppendedByTheNetworkThread() {
    await()
        .untilAsserted(() -> {
          store.kv().put("k", "v");
          assertThat(appenders).contains(NETWORK);
        });
  }

  @Test
  void put_large_isAppendedByTheNodeThread() {
    store.kv().put("k", LONG);

    assertThat(appenders).last().asString().contains("NodeImpl");
  }

  /** A leader with a stalled disk keeps committing, and rejects writes once that queue is full. */
  @Test
  void nodeQueue_isSmallerThanTheQueuesThatOutlastAStall() {
    assertThat(node.node().applyQueue().getBufferSize()).isEqualTo(1_024);
    assertThat(node.node().logManager().disruptor().getBufferSize()).isEqualTo(16_384);
    assertThat(node.node().fsmCaller().disruptor().getBufferSize()).isEqualTo(16_384);
  }

  @Test
  void logAndApplyThreads_areIdle_parkWithoutAMonitor() {
    for (String name : List.of("JRaft-LogManager-Disruptor", "JRaft-FSMCaller-Disruptor")) {
      await()
          .until(() ->
              Thread.getAllStackTraces().keySet().stream()
                  .filter(thread -> thread.getName().startsWith(name))
                  .anyMatch(thread -> LockSupport.getBlocker(thread) instanceof ParkingWait));
    }
  }

  @Test
  void put_nodeIsLocked_isQueuedWithoutBlockingTheNetworkThread() {
    Lock lock = node.node().writeLock();
    RingBuffer<?> queue = node.node().applyQueue();
    CompletableFuture<PutResult> put;
    lock.lock();
    try {
      long before = queue.getCursor();
      put = store.async().kv().put("k", "v");
      await().until(() -> queue.getCursor() > before);
      assertThat(put).isNotDone();
    } finally {
      lock.unlock();
    }

    assertThat(put.join().revision()).isEqualTo(store.kv().get("k").revision());
  }

  @Test
  void put_smallAfterLarge_keepsTheOrder() {
    List<CompletableFuture<PutResult>> puts =
        IntStream.range(0, 60)
            .mapToObj(i -> store.async().kv().put("k", i % 2 == 0 ? LONG : "v"))
            .toList();

    assertThat(puts.stream().map(put -> put.join().revision().value()).toList()).isSorted();
  }

  /** The entry has an index but would never be written. */
  @Test
  void put_outOfMemoryWhileAppending_memberStops() {
    node.progress()
        .log()
        .addLastLogIndexListener(index -> {
          if (Thread.currentThread().getName().equals(NETWORK)) {
            throw new OutOfMemoryError("on purpose");
          }
        });

    await()
        .until(() -> {
          var _ = store.async().kv().put("k", "next");
          return store.status().role() == Role.STOPPED;
        });
    assertThatThrownBy(() -> store.kv().put("k", "later"))
        .isInstanceOf(MemoryExhaustedException.class);
  }
}
