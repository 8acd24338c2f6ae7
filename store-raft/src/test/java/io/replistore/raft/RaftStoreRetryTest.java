package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Leadership moves and leaders stop or crash under load. Callers on other members see no error,
 * each write is applied once, and each response belongs to that write.
 */
class RaftStoreRetryTest {
  private static final int CLIENTS_PER_MEMBER = 12;
  private static final int MOVES = 3;
  private static final int STOPS = 3;
  private static final int PAUSES = 3;
  private static final String SHARED = "shared";

  private final Queue<Throwable> unexpectedErrors = new ConcurrentLinkedQueue<>();
  private final AtomicInteger responses = new AtomicInteger();
  private final AtomicInteger sharedIncrements = new AtomicInteger();
  private final AtomicInteger keys = new AtomicInteger();

  /** Increments a private and a shared key until stopped. */
  private final class Client extends Thread {
    final String key;
    final AtomicBoolean over = new AtomicBoolean();
    private final ReplicatedStore store;
    private int count;

    Client(ReplicatedStore store, String key) {
      this.store = store;
      this.key = key;
    }

    @Override
    public void run() {
      try {
        while (!over.get()) {
          incrementOwn();
          incrementShared();
          responses.incrementAndGet();
        }
      } catch (RuntimeException | Error e) {
        unexpectedErrors.add(e);
      }
    }

    private void incrementOwn() {
      String next = String.valueOf(count + 1);
      TxnResult result =
          store
              .txn()
              .when(Compare.version(key).isEqualTo(count))
              .then(Op.put(key, next, o -> o.withPrevious()), Op.get(key))
              .commit();
      assertThat(result.succeeded()).as("%s counts to %s", key, next).isTrue();
      KeyValue previous = ((PutResult) result.results().get(0)).previous();
      assertThat(previous == null ? "0" : previous.valueUtf8()).isEqualTo(String.valueOf(count));
      count++;
    }

    private void incrementShared() {
      long version = version(store, SHARED);
      TxnResult result =
          store
              .txn()
              .when(Compare.version(SHARED).isEqualTo(version))
              .then(Op.put(SHARED, key))
              .commit();
      if (result.succeeded()) {
        sharedIncrements.incrementAndGet();
      }
    }
  }

  @Test
  void leaderChangesUnderLoad_writesAreAppliedOnceWithTheirResponses() throws Exception {
    try (TestCluster cluster =
        TestCluster.open(
            o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(60)).snapshotEntries(500)))) {
      List<Client> clients = new ArrayList<>();
      cluster.members().forEach(member -> clients.addAll(startClients(member)));
      for (int i = 0; i < MOVES; i++) {
        awaitMoreResponses();
        String target = cluster.followers().get(0).name();
        cluster.leader().store().cluster().transferLeadership(MemberId.of(target));
      }
      awaitMoreResponses();
      for (int i = 0; i < STOPS; i++) {
        TestMember leader = cluster.leader();
        // Callers on the stopped member would get an error.
        end(clients.stream().filter(c -> c.key.startsWith(leader.name())).toList());
        awaitMoreResponses();
        endMember(leader, i);
        awaitMoreResponses();
        leader.restart();
        clients.addAll(startClients(leader));
      }
      assertCountedOnce(cluster, clients);
    }
  }

  /**
   * Callers of the stalled leader have commands in flight, some only in its log. When it resumes,
   * another member leads.
   */
  @Test
  void leadersStallUnderLoad_theirWritesAreAppliedOnceWithTheirResponses() throws Exception {
    try (TestCluster cluster =
        TestCluster.open(
            o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(60)).snapshotEntries(500)))) {
      List<Client> clients = new ArrayList<>();
      cluster.members().forEach(member -> clients.addAll(startClients(member)));
      for (int i = 0; i < PAUSES; i++) {
        awaitMoreResponses();
        TestMember leader = cluster.leader();
        leader.pause();
        // Query the other members, once one of them leads.
        awaitMoreResponses();
        leader.resume();
      }
      awaitMoreResponses();
      assertCountedOnce(cluster, clients);
    }
  }

  private void assertCountedOnce(TestCluster cluster, List<Client> clients)
      throws InterruptedException {
    end(clients);

    assertThat(unexpectedErrors).isEmpty();
    cluster.awaitConverged();
    for (TestMember member : cluster.members()) {
      ReplicatedStore store = member.store();
      for (Client client : clients) {
        assertThat(version(store, client.key)).as(client.key).isEqualTo(client.count);
      }
      assertThat(version(store, SHARED)).isEqualTo(sharedIncrements.get());
    }
  }

  /** Alternates between a graceful close and a crash. */
  private static void endMember(TestMember member, int round) {
    if (round % 2 == 0) {
      member.kill();
    } else {
      member.stop();
    }
  }

  private List<Client> startClients(TestMember member) {
    List<Client> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS_PER_MEMBER; i++) {
      clients.add(new Client(member.store(), member.name() + keys.incrementAndGet()));
    }
    clients.forEach(Thread::start);
    return clients;
  }

  private static long version(ReplicatedStore store, String key) {
    KeyValue found = store.kv().get(key).keyValue();
    return found == null ? 0 : found.version();
  }

  private static void end(List<Client> clients) throws InterruptedException {
    clients.forEach(client -> client.over.set(true));
    for (Client client : clients) {
      client.join();
    }
  }

  private void awaitMoreResponses() {
    int before = responses.get();
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> responses.get() >= before + 300 || !unexpectedErrors.isEmpty());
  }
}
