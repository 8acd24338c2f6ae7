package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of the directories of members a, b and c are opened at other addresses. */
class ClonedVolumesTest {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final List<String> ALL =
      TcpCluster.freePorts(7).stream().map(port -> "127.0.0.1:" + port).toList();
  private static final List<String> PRODUCTION = ALL.subList(0, 3);
  private static final List<String> CLONES = ALL.subList(3, 6);

  @TempDir static Path snapshots;
  @TempDir Path root;

  private final List<ReplicatedStore> stores = new ArrayList<>();

  private static RaftStoreConfig.Builder config(Path parent, int member, List<String> addresses) {
    return RaftStoreConfig.builder()
        .clusterName("cloned")
        .requestTimeout(Duration.ofMinutes(1))
        .self(NAMES.get(member), addresses.get(member))
        .peers(
            NAMES.stream()
                .map(name -> name + "=" + addresses.get(NAMES.indexOf(name)))
                .toArray(String[]::new))
        .dataDirectory(parent.resolve(NAMES.get(member)));
  }

  @BeforeAll
  static void takeSnapshots() {
    List<ReplicatedStore> all = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        all.add(RaftStore.open(config(snapshots, i, PRODUCTION).build()));
      }
      all.forEach(store -> store.kv().put("price", "10"));
    } finally {
      all.forEach(ReplicatedStore::close);
    }
  }

  @BeforeEach
  void copy() throws IOException {
    TestFiles.copyAll(snapshots, root.resolve("production"));
    TestFiles.copyAll(snapshots, root.resolve("clones"));
  }

  @AfterEach
  void close() {
    stores.forEach(ReplicatedStore::close);
  }

  private ReplicatedStore open(RaftStoreConfig.Builder config) {
    ReplicatedStore store = RaftStore.open(config.build());
    stores.add(store);
    return store;
  }

  private ReplicatedStore original(int member, List<String> addresses) {
    return open(config(root.resolve("production"), member, addresses));
  }

  private RaftStoreConfig.Builder cloneOf(int member) {
    return config(root.resolve("clones"), member, CLONES);
  }

  private static void awaitRejection(ReplicatedStore clone, String evidence) {
    await().until(() -> clone.status().failure().isPresent());
    assertThatThrownBy(() -> clone.kv().put("price", "0"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll(evidence, "restore a backup");
  }

  private static void awaitAddresses(ReplicatedStore store, List<String> addresses) {
    await()
        .until(
            () ->
                store.cluster().members().stream().map(Member::address).toList().equals(addresses));
  }

  @Test
  void clones_oneOriginalIsDown_areAllRejected() {
    ReplicatedStore b = original(1, PRODUCTION);
    original(2, PRODUCTION);

    awaitRejection(open(cloneOf(1)), "member b runs at " + PRODUCTION.get(1));
    awaitRejection(open(cloneOf(0)), "a copy of it at " + CLONES.get(1));

    assertThat(original(0, PRODUCTION).kv().get("price").utf8()).isEqualTo("10");
    assertThat(b.cluster().members()).extracting(Member::address).isEqualTo(PRODUCTION);
  }

  @Test
  void clone_restartsWhileItsOriginalIsDown_isStillRejected() {
    ReplicatedStore a = original(0, PRODUCTION);
    ReplicatedStore clone = open(cloneOf(0).discover(Discovery.of(PRODUCTION.get(1))));
    awaitRejection(clone, "member a runs at " + PRODUCTION.get(0));
    clone.close();
    a.close();

    assertThatThrownBy(() -> open(cloneOf(0)))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("is a copy", "CLONED");
  }

  @Test
  void clone_originalStartsLater_isRejectedThen() {
    ReplicatedStore clone = open(cloneOf(0));
    original(0, PRODUCTION);

    awaitRejection(clone, "member a runs at " + PRODUCTION.get(0));
  }

  @Test
  void loneClone_originalIsDown_isRejected_untilItListsThePeersWhereTheyAre() {
    ReplicatedStore b = original(1, PRODUCTION);
    original(2, PRODUCTION);
    b.kv().put("price", "11");

    ReplicatedStore clone = open(cloneOf(0));

    awaitRejection(clone, "list the peers' current addresses");
    assertThat(b.cluster().members()).extracting(Member::address).isEqualTo(PRODUCTION);
    clone.close();

    List<String> moved = List.of(CLONES.get(0), PRODUCTION.get(1), PRODUCTION.get(2));
    open(config(root.resolve("clones"), 0, moved));
    awaitAddresses(b, moved);
  }

  /** The short election timeout makes it contact its peers far more often than it probes them. */
  @Test
  void loneClone_clusterStartsLater_isRejectedWithoutJoiningIt() {
    ReplicatedStore clone = open(cloneOf(0).electionTimeout(Duration.ofMillis(100)));
    ReplicatedStore b = original(1, PRODUCTION);
    original(2, PRODUCTION);

    awaitRejection(clone, "list the peers' current addresses");
    b.kv().put("price", "11");
    assertThat(b.cluster().members()).extracting(Member::address).isEqualTo(PRODUCTION);
  }

  @Test
  void loneClone_joinsElsewhere_isRejected() {
    original(1, PRODUCTION);

    ReplicatedStore clone =
        open(
            RaftStoreConfig.builder()
                .clusterName("cloned")
                .self("a", CLONES.get(0))
                .join("b=" + CLONES.get(1))
                .dataDirectory(root.resolve("clones/a")));

    awaitRejection(clone, "member b still runs at " + PRODUCTION.get(1));
  }

  @Test
  void originals_allNewAddressesLeadToTheSamePorts_haveMoved() {
    List<String> renamed =
        PRODUCTION.stream().map(address -> address.replace("127.0.0.1", "localhost")).toList();
    ReplicatedStore a = original(0, renamed);
    ReplicatedStore b = original(1, renamed);

    a.kv().put("price", "11");
    assertThat(b.kv().get("price").utf8()).isEqualTo("11");
  }

  @Test
  @Tag("slow")
  void clone_originalHasMovedSince_isRejected() {
    List<String> moved = List.of(ALL.get(6), PRODUCTION.get(1), PRODUCTION.get(2));
    ReplicatedStore b = original(1, PRODUCTION);
    original(0, moved);
    awaitAddresses(b, moved);

    awaitRejection(open(cloneOf(0)), "member a runs at " + ALL.get(6));
  }

  @Test
  void original_newAddressLeadsToTheSamePort_isNoCloneOfItself() {
    List<String> renamed = new ArrayList<>(PRODUCTION);
    renamed.set(0, PRODUCTION.get(0).replace("127.0.0.1", "localhost"));
    ReplicatedStore a = original(0, renamed);
    original(1, renamed);

    assertThat(a.kv().get("price").utf8()).isEqualTo("10");
  }
}
