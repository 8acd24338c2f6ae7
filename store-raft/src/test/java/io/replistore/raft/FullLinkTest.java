package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.RealMembers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Heartbeats overtake entries that are stuck on their TCP connection. {@code SlowLinkTest} shows in
 * simulated time that this prevents an election.
 */
@NeedsSockets
class FullLinkTest {
  @TempDir Path root;
  private final List<PortForwarder> links = new ArrayList<>();
  private final List<ReplicatedStore> stores = new ArrayList<>();
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  @AfterEach
  void close() throws IOException {
    drained.complete(null);
    stores.forEach(ReplicatedStore::close);
    for (PortForwarder link : links) {
      link.close();
    }
  }

  @Test
  void largeEntryIsStuckOnAllLinks_leaderKeepsItsTermAndServesReads() throws IOException {
    TcpCluster names = new TcpCluster(root, 3, o -> o.electionTimeout(Duration.ofMinutes(1)));
    List<RaftMember> members = new ArrayList<>();
    for (String name : names.names()) {
      int port = TcpCluster.freePorts(1).get(0);
      links.add(new PortForwarder(names.address(name), "127.0.0.1:" + port));
      RaftMember member = RealMembers.open(names.config(name).bindPort(port).build());
      members.add(member);
      stores.add(member.store());
    }
    members.get(0).campaign(members);
    stores.forEach(store -> store.cluster().awaitReady(Duration.ofMinutes(1)));
    ReplicatedStore leader = stores.get(0);
    await().until(() -> leader.status().isLeader() && leader.cluster().health().isHealthy());
    long term = leader.status().term().value();
    byte[] value = new byte[1_000_000];
    new Random(1).nextBytes(value);
    links.forEach(link -> link.holdBulkUntil(drained));

    CompletableFuture<?> put =
        leader.async().kv().put(Bytes.utf8("large"), Bytes.of(value), o -> o);

    await().until(() -> bulkConnections() == 2);

    // A linearizable read needs a round of heartbeats.
    assertThat(leader.kv().get("large").exists()).isFalse();
    await()
        .untilAsserted(() ->
            assertThat(leader.cluster().health().members())
                .noneMatch(member -> member.condition() == Condition.UNREACHABLE));
    assertThat(put).isNotDone();
    drained.complete(null);
    put.join();
    assertThat(stores).allMatch(store -> store.status().term().value() == term);
    // Heartbeats also get through once the leader gives up a stuck connection, but it then resends.
    assertThat(bulkConnections()).isEqualTo(2);
  }

  private int bulkConnections() {
    return links.stream().mapToInt(PortForwarder::bulkConnections).sum();
  }
}
