package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.raft.testing.MemberStateException;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The guarantees hold while members fail and restart under load. */
class RaftStoreFaultTest {
  private static final int WRITERS = 6;
  private static final int ROUNDS = 4;

  /** The fault injected into the leader. */
  private enum Fault {
    STOP,
    KILL,
    PAUSE,
    ISOLATE;

    void begin(TestCluster cluster, TestMember leader) {
      switch (this) {
        case STOP -> leader.stop();
        case KILL -> leader.kill();
        case PAUSE -> leader.pause();
        case ISOLATE -> cluster.network().isolate(leader);
      }
    }

    void end(TestCluster cluster, TestMember leader) {
      switch (this) {
        case STOP, KILL -> leader.restart();
        case PAUSE -> leader.resume();
        case ISOLATE -> cluster.network().heal();
      }
    }
  }

  private final AtomicBoolean over = new AtomicBoolean();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> rejected = ConcurrentHashMap.newKeySet();
  private final Queue<Throwable> unexpectedErrors = new ConcurrentLinkedQueue<>();

  @Test
  void leadersFailUnderLoad_acknowledgedWritesStayAndNoneIsAppliedTwice() throws Exception {
    try (TestCluster cluster =
        TestCluster.open(
            o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(3)).snapshotEntries(500)))) {
      List<Thread> clients = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        int writer = i;
        clients.add(new Thread(() -> write(cluster, writer)));
      }
      clients.add(new Thread(() -> readAcknowledgedWrites(cluster)));
      clients.forEach(Thread::start);

      for (int i = 0; i < ROUNDS; i++) {
        TestMember leader = cluster.leader();
        int before = acknowledged.size();
        Fault fault = Fault.values()[i % Fault.values().length];
        fault.begin(cluster, leader);
        awaitAcknowledged(before + 50);
        fault.end(cluster, leader);
        awaitAcknowledged(acknowledged.size() + 50);
      }
      over.set(true);
      for (Thread client : clients) {
        client.join();
      }

      assertThat(unexpectedErrors).isEmpty();
      cluster.awaitConverged();
      for (TestMember member : cluster.members()) {
        List<KeyValue> all = member.store().kv().range(KeyRange.prefix("w")).keyValues();
        assertThat(all).extracting(KeyValue::keyUtf8).containsAll(acknowledged);
        assertThat(all).noneMatch(entry -> rejected.contains(entry.keyUtf8()));
        assertThat(all).allMatch(entry -> entry.version() == 1);
      }
    }
  }

  private void awaitAcknowledged(int count) {
    await().until(() -> acknowledged.size() >= count || !unexpectedErrors.isEmpty());
  }

  private void write(TestCluster cluster, int writer) {
    for (int i = 0; !over.get(); i++) {
      String key = "w" + writer + "-" + i;
      // One per member, because a client of a stalled member stalls too.
      TestMember member = cluster.members().get(writer % 3);
      try {
        member.store().kv().put(key, "v");
        acknowledged.add(key);
      } catch (UnavailableException | StoreClosedException e) {
        rejected.add(key);
      } catch (MemberStateException e) {
        Thread.onSpinWait(); // The member is down.
      } catch (IndeterminateException e) {
        // Indeterminate: the write may or may not be applied.
      } catch (RuntimeException | Error e) {
        unexpectedErrors.add(e);
      }
    }
  }

  /** A read on any member must see every write acknowledged before it began. */
  private void readAcknowledgedWrites(TestCluster cluster) {
    for (int i = 0; !over.get(); i++) {
      TestMember member = cluster.members().get(i % 3);
      Set<String> missing = new HashSet<>(acknowledged);
      try {
        member.store().kv().range(KeyRange.prefix("w"), o -> o.keysOnly()).keyValues().stream()
            .map(KeyValue::keyUtf8)
            .forEach(missing::remove);
        if (!missing.isEmpty()) {
          unexpectedErrors.add(new AssertionError("not seen: " + missing));
        }
      } catch (MemberStateException e) {
        Thread.onSpinWait(); // The member is down.
      } catch (StoreException e) {
        if (!(e instanceof UnavailableException || e instanceof StoreClosedException)) {
          unexpectedErrors.add(e);
        }
      } catch (RuntimeException | Error e) {
        unexpectedErrors.add(e);
      }
    }
  }
}
