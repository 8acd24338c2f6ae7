package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.LoopDisk;
import io.replistore.history.Report;
import io.replistore.raft.fault.DiskFaults.Kind;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The program that {@link DiskFaultTest} runs in a JVM with disk fault injection. */
final class DiskFaultProgram {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int WRITES = 300;

  private DiskFaultProgram() {}

  /** Makes a disk skip syncs or stall, or runs the traffic of a seed. */
  public static void main(String[] arguments) {
    try {
      Path directory = Path.of(arguments[0]);
      switch (arguments[1]) {
        case "lies" -> losePowerAfterSkippedSyncs(directory);
        case "stands-still" -> stall(directory);
        default ->
            runTraffic(directory, Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
      }
      Runtime.getRuntime().halt(0);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private static void runTraffic(Path directory, long seed, int faults)
      throws IOException, InterruptedException {
    DiskFaults disks = DiskFaults.ofThisProcess();
    FaultRun.Plan plan =
        new FaultRun.Plan(
            faults, Duration.ofSeconds(2), Duration.ofMillis(4), Duration.ofMillis(600), true);
    Report report =
        new FaultRun(seed, plan)
            .on(run -> new FailingDisks(run, directory.resolve("cluster"), disks));
    System.out.println(report);
    assertThat(report.violated()).isEmpty();
  }

  /**
   * One disk acknowledges syncs without persisting, and its machine loses power. The member either
   * detects the loss, or gets the missing data from its peers.
   */
  private static void losePowerAfterSkippedSyncs(Path directory) throws IOException {
    DiskFaults disks = DiskFaults.ofThisProcess();
    Path cluster = directory.resolve("cluster");
    try (LoopDisk disk = LoopDisk.create(directory.resolve("image"), cluster.resolve("c"));
        TestCluster members = TestCluster.open(o -> o.directory(cluster).awaitTimeout(TIMEOUT))) {
      TestMember liar = members.member("c");
      write(members, 0);
      disks.begin(Kind.SYNC_LIES, cluster.resolve("c"));
      write(members, WRITES);
      members.awaitConverged();
      disk.losePower();
      List<TestMember> others = List.of(members.member("a"), members.member("b"));
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            others.get(0).store().kv().put("/more", "1");
            return liar.store().status().failure().isPresent();
          });
      liar.stop();
      disks.end();
      disk.restorePower();
      try {
        liar.restart();
        members.awaitConverged();
        System.out.println("came back: " + liar.store().status());
      } catch (CorruptionException e) {
        System.out.println("refused: " + e);
      }
      for (TestMember other : others) {
        for (int i = 0; i < 2 * WRITES; i++) {
          assertThat(other.store().kv().get("/" + i).utf8()).isEqualTo("v" + i);
        }
      }
    }
  }

  /** The followers commit without the leader's disk, so the leader stays until its memory fills. */
  private static void stall(Path directory) throws IOException {
    Path cluster = directory.resolve("cluster");
    try (TestCluster members =
        TestCluster.open(o ->
            o.directory(cluster).awaitTimeout(TIMEOUT).config(c -> c.memoryBytes(128 << 20)))) {
      DiskFaults disks = DiskFaults.ofThisProcess();
      TestMember leader = members.leader();
      TestMember follower = members.followers().get(0);
      disks.begin(Kind.SYNC_IS_SLOW, cluster.resolve(leader.name()), TIMEOUT.dividedBy(3));
      // 6 of the 8 MiB that pending entries may take.
      for (int i = 0; i < 24; i++) {
        follower.store().kv().put("/more", "1".repeat(256 << 10));
      }
      members.leaderOtherThan(leader).store().kv().put("/more", "2");
      disks.end();
      members.awaitConverged();
    }
  }

  private static void write(TestCluster members, int from) {
    for (int i = from; i < from + WRITES; i++) {
      members.leader().store().kv().put("/" + i, "v" + i);
    }
  }
}
