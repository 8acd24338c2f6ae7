package io.replistore.raft.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.ReleasedRecipes;
import io.replistore.core.Releases;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One member of each of these clusters was killed, the others were closed. */
class ReleasedDataTest {
  @TempDir Path directory;

  @ParameterizedTest
  @MethodSource("io.replistore.core.Releases#all")
  void open_dataOfARelease_isCompleteAndWritable(String version) throws IOException {
    unpack(version);
    List<String> written = Files.readAllLines(directory.resolve("content.txt"));
    List<Long> revisions =
        written.stream().map(line -> Long.parseLong(line.split(" ", 2)[0])).distinct().toList();

    try (TestCluster cluster = ReleasedData.open(directory)) {
      ReplicatedStore leader = cluster.leader().store();
      leader.kv().put("/after", "the upgrade");
      cluster.awaitConverged();

      for (TestMember member : cluster.members()) {
        assertThat(ReleasedData.content(member.store(), revisions)).isEqualTo(written);
      }
      assertRecipesResume(leader);
      if (Releases.isAtLeast(version, "0.4.0")) {
        assertOwnsItsLease(leader, ReleasedData.TTL_IN_SNAPSHOT);
        assertOwnsItsLease(leader, ReleasedData.TTL_IN_LOG);
        assertDeliveriesResume(leader);
      }
      if (Releases.isAtLeast(version, "0.5.0")) {
        assertJobResumes(leader.coordination().admin());
        assertConfigReverts(leader);
        assertThat(leader.cluster().rollbackWindow()).isEmpty();
      }
      if (Releases.isAtLeast(version, ReleasedRecipes.SINCE)) {
        new ReleasedRecipes(leader, () -> {}).assertUsable(version);
      }
      if (Releases.isAtLeast(version, "0.8.0")) {
        assertThat(leader.coordination().admin().lock(LockKind.LOCK, ReleasedData.LOCK))
            .as("the lock of a recorded session, which a copy of the directory must not revoke")
            .isPresent();
      }
    }
    try (TestCluster again = ReleasedData.open(directory)) {
      assertThat(again.leader().store().kv().get("/after").utf8()).isEqualTo("the upgrade");
    }
  }

  private static void assertRecipesResume(ReplicatedStore store) {
    assertThat(store.leases().timeToLive(ReleasedData.LEASE).remaining())
        .isGreaterThan(Duration.ofDays(30_000));
    assertThat(store.coordination().counter("count").addAndGet(1).value()).isEqualTo(43);
    assertThat(store.coordination().queue("work").size()).isEqualTo(2);
    assertThat(
            store
                .coordination()
                .keySpace(ReleasedData.TYPED, Codec.utf8(), Codec.int64())
                .get("a")
                .orElseThrow()
                .value())
        .isEqualTo(99L);
  }

  private static void assertOwnsItsLease(ReplicatedStore store, String key) {
    LeaseId lease = store.kv().get(key).find().orElseThrow().lease();
    assertThat(store.leases().timeToLive(lease).remaining()).isGreaterThan(Duration.ofDays(30_000));

    store.kv().delete(key);

    assertThatThrownBy(() -> store.leases().timeToLive(lease))
        .isInstanceOf(LeaseNotFoundException.class);
  }

  private static void assertDeliveriesResume(ReplicatedStore store) {
    SharedQueue queue = store.coordination().queue("failing");
    try (QueueConsumer items = queue.consumer();
        QueueConsumer deadLetters = queue.deadLetters().consumer();
        Claim claim = items.poll().orElseThrow()) {
      assertThat(claim.utf8()).isEqualTo("retried");
      assertThat(claim.deliveries()).isEqualTo(2);
      assertThat(deadLetters.peek().orElseThrow().utf8()).isEqualTo("dead");
    }
  }

  private static void assertJobResumes(Admin admin) {
    JobSummary job = admin.jobs(o -> o).items().get(0);

    assertThat(job.id()).isEqualTo(ReleasedData.JOB);
    assertThat(job.lastRun().map(JobSummary.Run::due)).contains(Instant.ofEpochSecond(30));
    assertThat(job.lastSuccess()).contains(Instant.ofEpochSecond(32));
    assertThat(job.nextRun()).contains(Instant.ofEpochSecond(40));
    assertThat(admin.rerun(job.id(), Instant.ofEpochSecond(10))).as("requested before").isFalse();
    assertThat(admin.rerun(job.id(), Instant.ofEpochSecond(20))).isTrue();
  }

  private static void assertConfigReverts(ReplicatedStore store) {
    Admin admin = store.coordination().admin();
    Bytes prefix = Bytes.utf8(ReleasedData.CONFIG);
    try (ConfigView<Integer> view = ReleasedData.config(store)) {
      assertThat(view.value()).isEqualTo(2);

      admin.revert(prefix, admin.history(prefix).get(1).revision());

      assertThat(store.kv().get(ReleasedData.CONFIG + "limit").utf8()).isEqualTo("1");
    }
  }

  private void unpack(String version) throws IOException {
    try (InputStream file = Releases.record(version + ".zip").openStream();
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.createDirectories(path.getParent());
          Files.copy(zip, path);
        }
      }
    }
  }
}
