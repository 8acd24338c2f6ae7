package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.core.NeedsSockets;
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

/** Entries that take longer than the election timeout to arrive must not depose the leader. */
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
    TcpCluster names = new TcpCluster(root, 3, o -> o);
    for (String name : names.names()) {
      int port = TcpCluster.freePorts(1).get(0);
      links.add(new PortForwarder(names.address(name), "127.0.0.1:" + port));
      stores.add(RaftStore.open(names.config(name).bindPort(port).build()));
    }
    stores.forEach(store -> store.cluster().awaitReady(Duration.ofMinutes(1)));
    await().until(() -> stores.get(0).cluster().health().isHealthy());
    ReplicatedStore leader =
        stores.stream().filter(one -> one.status().isLeader()).findAny().orElseThrow();
    long term = leader.status().term().value();
    byte[] value = new byte[1_000_000];
    new Random(1).nextBytes(value);
    links.forEach(link -> link.holdBulkUntil(drained));

    CompletableFuture<?> put =
        leader.async().kv().put(Bytes.utf8("large"), Bytes.of(value), o -> o);

    await().during(Duration.ofSeconds(3)).until(() -> leader.status().isLeader() && !put.isDone());
    assertThat(leader.kv().get("large").exists()).isFalse();
    assertThat(leader.cluster().health().members())
        .noneMatch(member -> member.condition() == Condition.UNREACHABLE);
    drained.complete(null);
    put.join();
    assertThat(stores).allMatch(store -> store.status().term().value() == term);
  }
}
