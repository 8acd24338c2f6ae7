package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code --initial-*} flags bootstrap a cluster, and are ignored once it exists. */
@NeedsSockets
class InitialFlagsTest {
  @TempDir Path directory;

  private final String here = "http://127.0.0.1:" + LoopbackPorts.free();
  private final String there = "http://127.0.0.1:" + LoopbackPorts.free();

  private RaftStoreConfig config(String name, String url, String... others) {
    List<String> flags = new ArrayList<>(List.of(others));
    flags.add("--name=" + name);
    flags.add("--data-dir=" + directory.resolve(name));
    flags.add("--listen-peer-urls=" + url);
    flags.add("--initial-advertise-peer-urls=" + url);
    return new MemberOptions(Flags.of(flags, Map.of())).config();
  }

  @Test
  void memberStartsAgain_withOtherFlags_keepsItsDataAndItsCluster() {
    String[] clusterId = {"--initial-cluster=a=" + here, "--initial-cluster-token=shop"};
    try (ReplicatedStore store = RaftStore.open(config("a", here, clusterId))) {
      store.kv().put("k", "1");
    }
    RaftStoreConfig moved = config("a", there, "--initial-cluster=a=" + here + ",b=" + there);
    assertThat(moved.clusterName()).isEqualTo("shop");
    try (ReplicatedStore store = RaftStore.open(moved)) {
      assertThat(store.kv().get("k").utf8()).isEqualTo("1");
    }
  }

  @Test
  void memberHasLostItsDisk_withoutTheToken_isReadmitted() throws IOException {
    String elsewhere = "http://127.0.0.1:" + LoopbackPorts.free();
    String members = "--initial-cluster=a=" + here + ",b=" + there + ",c=" + elsewhere;
    String token = "--initial-cluster-token=shop";
    try (ReplicatedStore a = RaftStore.open(config("a", here, members, token));
        ReplicatedStore b = RaftStore.open(config("b", there, members, token));
        ReplicatedStore c = RaftStore.open(config("c", elsewhere, members, token))) {
      await().ignoreExceptions().until(() -> a.kv().put("k", "1").revision().value() > 0);
      assertThat(List.of(b, c)).allMatch(other -> other.kv().get("k").exists());
    }
    Files.move(directory.resolve("b"), directory.resolve("lost"));
    try (ReplicatedStore a = RaftStore.open(config("a", here, members));
        ReplicatedStore c = RaftStore.open(config("c", elsewhere, members));
        ReplicatedStore b = RaftStore.open(config("b", there, members))) {
      await().ignoreExceptions().until(() -> b.kv().get("k").utf8().equals("1"));
      assertThat(List.of(a, c)).allMatch(other -> other.kv().get("k").exists());
    }
  }

  @Test
  void tokenIsWrong_memberHasNotJoinedACluster_canBeCorrected() {
    String members = "--initial-cluster=a=" + here + ",b=" + there;
    RaftStore.open(config("a", here, members, "--initial-cluster-token=shpo")).close();

    RaftStoreConfig corrected = config("a", here, members, "--initial-cluster-token=shop");
    assertThat(corrected.clusterName()).isEqualTo("shop");
    RaftStore.open(corrected).close();
  }

  /** {@code etcdctl member add} prints the flags for the new member, but no token. */
  @Test
  void memberIsAdded_withoutTheToken_learnsTheNameOfTheCluster() {
    String[] joining = {
      "--initial-cluster=a=" + here + ",b=" + there, "--initial-cluster-state=existing"
    };
    assertThatThrownBy(() -> config("b", there, joining))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("no member in --initial-cluster is reachable");
    RaftStoreConfig first = config("a", here, "--initial-cluster-token=shop");
    try (ReplicatedStore store = RaftStore.open(first)) {
      assertThat(config("b", there, joining).clusterName()).isEqualTo("shop");
    }
  }
}
