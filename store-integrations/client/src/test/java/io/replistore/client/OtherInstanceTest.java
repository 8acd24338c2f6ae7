package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Guards and key spaces that come from another member or client of the same cluster. */
@NeedsSockets
class OtherInstanceTest {
  private static KeySpace<String, String> space(ReplicatedStore store) {
    return store.coordination().keySpace("s/", Codec.utf8(), Codec.utf8());
  }

  private static Compare guard(ReplicatedStore store) {
    return store.coordination().lock("l").tryLock().orElseThrow().guard();
  }

  private static void put(ReplicatedStore store, KeySpace<String, String> space) {
    store.coordination().stm().run(tx -> tx.put(space, "1", "x"));
  }

  @Test
  void clientOfAServedNamespace_sharesOnlyWithClientsOfThatNamespace_S5_18() {
    ReplicatedStore member = InMemoryStore.create();
    try (Server ofA = Server.gateway(member, o -> o.viewFor((all, _) -> all.namespace("/a/")));
        Server ofB = Server.gateway(member.namespace("/b/"), o -> o);
        ReplicatedStore a = ofA.client();
        ReplicatedStore alsoA = ofA.client();
        ReplicatedStore b = ofB.client()) {
      for (ReplicatedStore other : new ReplicatedStore[] {member, b}) {
        Compare guard = guard(other);
        assertThatThrownBy(() -> a.txn().when(guard).commit())
            .isInstanceOf(InvalidArgumentException.class);
        assertThatThrownBy(() -> put(a, space(other))).isInstanceOf(InvalidArgumentException.class);
        assertThatThrownBy(() -> put(other, space(a))).isInstanceOf(InvalidArgumentException.class);
      }
      assertThat(a.kv().range(KeyRange.all()).keyValues()).isEmpty();

      assertThat(a.txn().when(guard(alsoA)).commit().succeeded()).isTrue();
    }
  }

  @Test
  void clientsThatHaveJustOpened_shareAKeySpace_S5_19() {
    ReplicatedStore member = InMemoryStore.create();
    try (Server server = Server.gateway(member, o -> o);
        ReplicatedStore one = RemoteStore.open(server.config().build());
        ReplicatedStore other = RemoteStore.open(server.config().build())) {
      put(one, space(other));
      put(one, space(member));

      assertThat(member.kv().get("s/1").utf8()).isEqualTo("x");
    }
  }

  @Test
  void memberWithoutData_waitsUntilItRecognizesAGuard_S5_18() {
    try (TestCluster cluster = TestCluster.open()) {
      Compare guard = guard(cluster.leader().store());
      TestMember empty = isolatedWithoutData(cluster);
      TxnRequest write = TxnRequest.when(guard).then(Op.put("a", "1"));

      var result = empty.restart().async().txn(write, o -> o.timeout(Duration.ofMinutes(1)));
      cluster.network().heal();

      assertThat(result.join().succeeded()).isTrue();
    }
  }

  @Test
  void memberWithoutData_rejectsAnInvalidTransactionWithoutAQuorum() {
    try (TestCluster cluster = TestCluster.open()) {
      Compare guard = guard(cluster.leader().store());
      TestMember empty = isolatedWithoutData(cluster);

      assertRejectsInvalidTransactions(empty.restart(), guard);
    }
  }

  @Test
  void clientThatHasJustOpened_rejectsAnInvalidTransactionWithoutAServer() {
    RemoteStoreConfig config =
        RemoteStoreConfig.builder().endpoints("127.0.0.1:" + LoopbackPorts.free()).build();
    try (ReplicatedStore member = InMemoryStore.create();
        ReplicatedStore client = RemoteStore.open(config)) {
      assertRejectsInvalidTransactions(client, guard(member));
    }
  }

  /** Both are invalid whichever cluster {@code guard} belongs to. */
  private static void assertRejectsInvalidTransactions(ReplicatedStore store, Compare guard) {
    record OwnGuard(KeyRange range, Compare.Operator operator) implements Compare.Guard {}
    Compare imitation = new OwnGuard(guard.range(), guard.operator());
    TxnRequest duplicates = TxnRequest.when(guard).then(Op.put("a", "1"), Op.put("a", "2"));

    assertThatThrownBy(() -> store.txn().when(imitation).commit())
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> store.async().txn(duplicates))
        .isInstanceOf(DuplicateKeyException.class);
  }

  private static TestMember isolatedWithoutData(TestCluster cluster) {
    TestMember empty = cluster.followers().getFirst();
    empty.stop();
    empty.loseDisk();
    cluster.network().isolate(empty);
    return empty;
  }
}
