package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.Role;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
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

/** Members return under their names with empty disks, as containers without a volume do. */
@Simulated(seeds = 1)
@NeedsProcesses
class LostDiskTest {
  private TestCluster cluster;

  @BeforeEach
  void open() {
    cluster = TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(2))));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void put(TestMember member, String key) {
    await()
        .ignoreExceptions()
        .until(() -> member.store().kv().put(key, "1").revision().value() > 0);
  }

  private void loseDisk(TestMember member) {
    member.kill();
    member.loseDisk();
    member.restart();
  }

  private void awaitVoting(TestMember member) {
    await(member + " votes again").until(() -> member.store().status().role() == Role.FOLLOWER);
  }

  @Test
  void oneAfterTheOther_isReadmittedAndVotes_nothingIsLost() {
    List<TestMember> members = cluster.members();
    for (int round = 0; round < 6; round++) {
      put(members.get(0), "round-" + round);
      TestMember lost = members.get(round % 3);
      loseDisk(lost);
      awaitVoting(lost);
      cluster.awaitConverged();
    }
    for (int round = 0; round < 6; round++) {
      assertThat(members.get(1).store().kv().get("round-" + round).exists()).isTrue();
    }

    // Any two members form a quorum.
    members.get(0).kill();
    put(members.get(1), "two are left");
  }

  @Test
  void severalAtOnce_majorityIsLost_nothingIsBootstrapped() {
    put(cluster.leader(), "old");
    cluster.awaitConverged();
    TestMember left = cluster.member("c");
    List<TestMember> lost = List.of(cluster.member("a"), cluster.member("b"));
    lost.forEach(TestMember::kill);
    lost.forEach(TestMember::loseDisk);
    lost.forEach(TestMember::restart);

    for (TestMember member : lost) {
      assertThatThrownBy(() -> member.store().kv().put("new", "1"))
          .isInstanceOf(NoLeaderException.class)
          .hasMessageContaining("has no data");
    }
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> left.store().kv().put("new", "1"))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining("lost its data"));
    assertThat(left.store().kv().get("old", o -> o.serializable()).exists()).isTrue();
  }

  @Test
  void oneIsLostAndOneIsDown_exceptionNamesTheMissingMembers() {
    put(cluster.leader(), "old");
    cluster.awaitConverged();
    cluster.member("a").kill();
    loseDisk(cluster.member("b"));

    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> cluster.member("c").store().kv().put("new", "1"))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining("[a] unreachable, and [b] restarted with empty"));
  }

  /** The old disk lacks the votes and acknowledgments that the member has given since. */
  @Test
  void oldDiskIsFoundAgain_selfRepairIsOff_doesNotParticipate(@TempDir Path root)
      throws IOException {
    try (TestCluster onDisk =
        TestCluster.open(o -> o.directory(root).config(c -> c.selfRepair(false)))) {
      TestMember lost = onDisk.followers().get(0);
      Path disk = root.resolve(lost.name());
      put(lost, "before");
      lost.stop();
      Files.move(disk, root.resolve("old"));
      lost.restart();
      awaitVoting(lost);
      put(lost, "after");

      lost.stop();
      DurableFiles.deleteTree(disk);
      Files.move(root.resolve("old"), disk);
      lost.restart();

      await().until(() -> lost.store().status().failure().isPresent());
      assertThatThrownBy(() -> lost.store().kv().get("after"))
          .isInstanceOf(MemberRemovedException.class)
          .hasMessageContaining("now uses a newer one");
      assertThat(onDisk.leader().store().kv().get("after").exists()).isTrue();
    }
  }
}
