package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.Role;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Simulated(seeds = 1)
@NeedsProcesses
class QuorumLossTest {
  @TempDir Path root;
  private TcpCluster cluster;

  @BeforeEach
  void open() {
    cluster = TcpCluster.open(root, 3);
    cluster.get("a").kv().put("kept", "1");
    cluster.all().forEach(each -> each.kv().get("kept"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private ReplicatedStore openForced(String member, String point) {
    return RaftStore.open(cluster.config(member).forceNewCluster(point).build());
  }

  private DirectorySummary inspect(String member) {
    return RaftRecovery.summarize(cluster.directory(member));
  }

  private static String pointOf(DirectorySummary summary, long index) {
    return summary.member() + ":" + summary.clusterId().orElseThrow() + ":" + index;
  }

  @Test
  void forceNewCluster_valueFromTheError_recoversOnceAndTheRunningMembersRejoin()
      throws IOException {
    for (String lost : List.of("a", "b")) {
      cluster.stop(lost);
      TestFiles.deleteAll(cluster.directory(lost));
    }
    cluster.start("a");
    cluster.start("b");
    ReplicatedStore survivor = cluster.get("c");
    String error =
        await()
            .until(
                () ->
                    catchThrowable(
                            () -> survivor.kv().get("kept", o -> o.timeout(Duration.ofSeconds(1))))
                        .toString(),
                text -> text.contains("forceNewCluster="));
    String point = error.replaceAll("(?s).*forceNewCluster=(c:\\w+:\\d+).*", "$1");
    cluster.stop("c");

    try (ReplicatedStore recovered = openForced("c", point)) {
      await().until(() -> cluster.all().stream().allMatch(s -> s.status().role() == Role.FOLLOWER));
      recovered.kv().put("new", "1");
      assertThat(cluster.get("a").kv().get("kept").exists()).isTrue();
    }
    cluster.close();
    DirectorySummary after = inspect("c");
    openForced("c", point).close();

    assertThat(inspect("c").clusterId()).as("left set").isEqualTo(after.clusterId());
    DirectorySummary before =
        RaftRecovery.summarize(cluster.directory("c").resolve("before-recovery"));
    assertThat(before.clusterId()).isNotEqualTo(after.clusterId());
    assertThat(after.lastTerm()).isGreaterThan(before.lastTerm());
  }

  @Test
  void forceNewCluster_majorityRunsOrLogAdvancedOrOtherMember_isIgnored() {
    cluster.stop("c");
    DirectorySummary before = inspect("c");
    try (ReplicatedStore store = openForced("c", pointOf(before, before.lastIndex()))) {
      store.kv().put("later", "1");
    }
    cluster.close();

    openForced("c", pointOf(before, before.lastIndex())).close();
    openForced("a", pointOf(before, 1_000_000)).close();

    assertThat(inspect("c").clusterId()).isEqualTo(before.clusterId());
    assertThat(inspect("a").clusterId()).isEqualTo(before.clusterId());
  }

  @Test
  void open_crashWhileTheRecoveredDataWasMovedIn_completesTheRecovery() throws IOException {
    cluster.close();
    Path data = cluster.directory("c");
    Path next = data.resolve("recovery.committed");
    RaftRecovery.forceNewCluster(
        cluster.config("c").dataDirectory(root.resolve("next")).build(), data);
    Files.move(root.resolve("next"), next);
    Path old = Files.createDirectory(data.resolve("before-recovery"));
    Files.move(data.resolve("log"), old.resolve("log"));
    Files.move(next.resolve("log"), data.resolve("log"));
    Files.move(data.resolve("meta"), old.resolve("meta"));

    assertThat(cluster.start("c").kv().get("kept").exists()).isTrue();

    assertThat(next).doesNotExist();
    assertThat(RaftRecovery.summarize(old).members()).allMatch(member -> member.voter());
  }
}
