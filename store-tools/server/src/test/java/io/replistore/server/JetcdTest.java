package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.replistore.core.NeedsSockets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client jetcd against three members; with {@code -Poutside}. */
@NeedsSockets
class JetcdTest {
  @TempDir static Path directory;

  private static ServerCluster cluster;
  private static Client client;

  @BeforeAll
  static void open() throws Exception {
    cluster = ServerCluster.open(directory);
    client =
        Client.builder()
            .endpoints(cluster.endpoints().stream().map("http://"::concat).toArray(String[]::new))
            .build();
  }

  @AfterAll
  static void close() {
    if (cluster != null) {
      client.close();
      cluster.close();
    }
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  @Test
  void updateAsKubernetesDoesIt_elseReturnsTheCurrentValue_pagesCountAllKeys() throws Exception {
    KV kv = client.getKVClient();
    long revision = kv.put(bytes("r/1"), bytes("a")).get().getHeader().getRevision();
    for (boolean isFirst : new boolean[] {true, false}) {
      var response =
          kv.txn()
              .If(new Cmp(bytes("r/1"), Cmp.Op.EQUAL, CmpTarget.modRevision(revision)))
              .Then(Op.put(bytes("r/1"), bytes("b"), PutOption.DEFAULT))
              .Else(Op.get(bytes("r/1"), GetOption.DEFAULT))
              .commit()
              .get();
      assertThat(response.isSucceeded()).isEqualTo(isFirst);
      assertThat(response.getGetResponses()).hasSize(isFirst ? 0 : 1);
    }
    kv.put(bytes("r/2"), bytes("a")).get();
    GetOption page =
        GetOption.builder().isPrefix(true).withLimit(1).withRevision(revision + 2).build();
    var first = kv.get(bytes("r/"), page).get();
    assertThat(first.getKvs()).hasSize(1);
    assertThat(first.getCount()).isEqualTo(2);
    assertThat(first.isMore()).isTrue();
  }

  private static long lease() throws Exception {
    return client.getLeaseClient().grant(600).get().getID();
  }

  private static long count(String prefix) throws Exception {
    GetOption below = GetOption.builder().isPrefix(true).build();
    return client.getKVClient().get(bytes(prefix), below).get().getCount();
  }

  @Test
  void lease_keptAliveAndRevoked_deletesItsKey() throws Exception {
    Lease leases = client.getLeaseClient();
    long lease = lease();
    PutOption leased = PutOption.builder().withLeaseId(lease).build();
    client.getKVClient().put(bytes("leased"), bytes("a"), leased).get();
    assertThat(leases.keepAliveOnce(lease).get().getTTL()).isEqualTo(600);
    var left = leases.timeToLive(lease, LeaseOption.builder().withAttachedKeys().build()).get();
    assertThat(left.getGrantedTTL()).isEqualTo(600);
    assertThat(left.getKeys()).containsExactly(bytes("leased"));

    leases.revoke(lease).get();
    assertThat(count("leased")).isZero();
    assertThat(leases.timeToLive(lease, LeaseOption.DEFAULT).get().getTTL()).isEqualTo(-1);
  }

  @Test
  void lock_held_nextOneWaits_untilUnlockOrLeaseExpiry() throws Exception {
    Lock locks = client.getLockClient();
    ByteSequence first = locks.lock(bytes("lock"), lease()).get().getKey();
    long lease = lease();
    var second = locks.lock(bytes("lock"), lease);
    await().until(() -> count("lock/") == 2);
    var third = locks.lock(bytes("lock"), lease());
    await().until(() -> count("lock/") == 3);
    assertThat(second).isNotDone();

    locks.unlock(first).get();
    assertThat(second.get().getKey()).isEqualTo(bytes("lock/" + Long.toHexString(lease)));
    assertThat(third).isNotDone();

    client.getLeaseClient().revoke(lease).get();
    locks.unlock(third.get().getKey()).get();
    assertThat(count("lock/")).isZero();
  }

  @Test
  void election_leaderResigns_theNextOneLeads_theFormerCannotProclaim() throws Exception {
    Election elections = client.getElectionClient();
    ByteSequence name = bytes("election");
    var first = elections.campaign(name, lease(), bytes("anna")).get().getLeader();
    var second = elections.campaign(name, lease(), bytes("bert"));
    await().until(() -> count("election/") == 2);
    elections.proclaim(first, bytes("still anna")).get();
    assertThat(elections.leader(name).get().getKv().getValue()).isEqualTo(bytes("still anna"));
    assertThat(second).isNotDone();

    elections.resign(first).get();
    var next = second.get().getLeader();
    assertThat(elections.leader(name).get().getKv().getValue()).isEqualTo(bytes("bert"));
    assertThatThrownBy(() -> elections.proclaim(first, bytes("late")).get())
        .hasCauseInstanceOf(NotLeaderException.class);

    elections.resign(next).get();
    assertThatThrownBy(() -> elections.leader(name).get())
        .hasCauseInstanceOf(NoLeaderException.class);
  }

  @Test
  void watchAndWrites_resume_afterARestartOfAllMembers() throws Exception {
    List<String> seen = new CopyOnWriteArrayList<>();
    Watch.Listener listener =
        Watch.listener(response ->
            response.getEvents().stream()
                .map(event -> event.getKeyValue().getValue().toString())
                .forEach(seen::add));
    // From the beginning, because the first put may commit before the watch is registered.
    WatchOption all = WatchOption.builder().withRevision(1).build();
    try (Watch.Watcher watcher = client.getWatchClient().watch(bytes("w"), all, listener)) {
      client.getKVClient().put(bytes("w"), bytes("before")).get();
      await().atMost(Duration.ofMinutes(1)).until(() -> seen.contains("before"));
      cluster.restart();
      client.getKVClient().put(bytes("w"), bytes("after")).get();
      await().atMost(Duration.ofMinutes(1)).until(() -> seen.contains("after"));
      assertThat(seen).containsExactly("before", "after");
    }
  }
}
