package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InternalErrorException;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with self-repair hit a bug. */
class InternalErrorTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path directory;
  private final InProcessNetwork network = new InProcessNetwork(1);
  private final Map<String, MemberStore> members = new TreeMap<>();

  private void open(String name) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("internal-error")
            .self(name, "127.0.0.1:" + (name.charAt(0) - 'a' + 1))
            .peers("a=127.0.0.1:1", "b=127.0.0.1:2", "c=127.0.0.1:3")
            .dataDirectory(directory.resolve(name))
            .requestTimeout(TIMEOUT)
            .build();
    MemberEnvironment environment = MemberEnvironment.onDisk(network, new PauseGate());
    members.put(
        name,
        new ThreadFailures()
            .whileOpening(() ->
                new MemberStore(
                    config,
                    environment,
                    SnapshotCounts::new,
                    true,
                    Optional.empty(),
                    () -> members.get(name).close())));
  }

  private ReplicatedStore store(String name) {
    return members.get(name).store();
  }

  @AfterEach
  void close() {
    members.values().forEach(member -> member.store().close());
  }

  /** The node reports its failure through the apply thread. */
  @Test
  void nodeFailsWhileApplyIsBusy_roleIsStoppedOnlyWithTheFailure() {
    List.of("a", "b", "c").forEach(this::open);
    members.values().forEach(member -> member.store().cluster().awaitReady(TIMEOUT));
    store("a").cluster().transferLeadership(MemberId.of("a"));
    JRaftNode node = members.get("b").assembly().node().get();
    AtomicBoolean isBusy = new AtomicBoolean();
    CompletableFuture<Void> release = new CompletableFuture<>();
    node.progress()
        .applier()
        .addLastAppliedLogIndexListener(index -> {
          isBusy.set(true);
          release.join();
        });

    try {
      store("a").kv().put("k", "v");
      await().atMost(TIMEOUT).untilTrue(isBusy);
      node.fail();

      assertThat(store("b").status().failure()).isEmpty();
      assertThat(store("b").status().role()).isNotEqualTo(Role.STOPPED);
    } finally {
      release.complete(null);
    }

    await().atMost(TIMEOUT).until(() -> store("b").status().role() == Role.STOPPED);
    assertThat(store("b").status().failure()).isPresent();
  }

  @Test
  void bugStopsAMajority_membersKeepTheirDataAndARestartHelps() {
    List.of("a", "b", "c").forEach(this::open);
    store("a").kv().put("k", "v");
    members.values().forEach(member -> member.store().cluster().awaitReady(TIMEOUT));
    store("a").cluster().transferLeadership(MemberId.of("a"));

    for (String name : List.of("b", "c")) {
      members
          .get(name)
          .assembly()
          .node()
          .get()
          .progress()
          .applier()
          .addLastAppliedLogIndexListener(index -> {
            throw new IllegalStateException("on purpose");
          });
      var _ = store("a").async().kv().put("next", name);
      await().atMost(TIMEOUT).until(() -> store(name).status().role() == Role.STOPPED);

      assertThat(store(name).status().alarms()).doesNotContain(Alarm.CORRUPT);
      assertThat(store(name).status().failure().orElseThrow())
          .isInstanceOf(InternalErrorException.class)
          .hasMessageContainingAll("bug", "on purpose")
          .hasMessageNotContaining("recover");
    }
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(store("a").cluster().localHealth().reason())
                .contains("restart it")
                .doesNotContain("recover"));

    for (String name : List.of("b", "c")) {
      store(name).close();
      open(name);
      assertThat(store(name).kv().get("k").utf8()).isEqualTo("v");
      assertThat(directory.resolve(name).resolve("damaged")).doesNotExist();
    }
  }
}
