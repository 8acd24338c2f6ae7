package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opening a partly deleted data directory. */
@NeedsSockets
class RaftStoreLostFilesTest {
  @TempDir Path root;

  private TcpCluster cluster;

  @BeforeEach
  void writeSomething() {
    cluster = new TcpCluster(root, 1, o -> o.snapshotEntries(10));
    cluster.start("a");
    for (int i = 0; i < 15; i++) {
      cluster.any().kv().put("k", Integer.toString(i));
    }
    await().until(() -> hasSnapshot(part("snapshot")));
    cluster.any().kv().put("k", "last");
    cluster.stop("a");
  }

  private Path part(String name) {
    return cluster.directory("a").resolve(name);
  }

  private static boolean hasSnapshot(Path directory) throws IOException {
    try (Stream<Path> snapshots = Files.list(directory)) {
      return snapshots.anyMatch(path -> path.getFileName().toString().startsWith("snapshot_"));
    }
  }

  /** A member that has lost acknowledged entries must not participate again. */
  private void assertRejectedWithout(String name, String message) throws IOException {
    Path kept = root.resolve("kept");
    Files.move(part(name), kept);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> cluster.start("a"))
          .isInstanceOf(CorruptionException.class)
          .hasStackTraceContaining(message);
    }
    TestFiles.deleteAll(part(name));
    Files.move(kept, part(name));
    assertThat(cluster.start("a").kv().get("k").utf8()).isEqualTo("last");
    cluster.close();
  }

  @Test
  void open_logIsMissing_isRejected() throws IOException {
    assertRejectedWithout("log", "the Raft log is missing");
  }

  @Test
  void open_olderLog_isRejected() throws IOException {
    Path older = root.resolve("older");
    Files.move(part("log"), older);
    TcpCluster other = new TcpCluster(root.resolve("other"), 1, o -> o);
    other.start("a");
    other.stop("a");
    Files.move(other.directory("a").resolve("log"), part("log"));

    assertThatThrownBy(() -> cluster.start("a"))
        .isInstanceOf(CorruptionException.class)
        .hasStackTraceContaining("the Raft log ends at");

    TestFiles.deleteAll(part("log"));
    Files.move(older, part("log"));
    assertThat(cluster.start("a").kv().get("k").utf8()).isEqualTo("last");
    cluster.close();
  }

  @Test
  void open_termAndVoteAreMissing_isRejected() throws IOException {
    assertRejectedWithout("meta", "the vote file is missing");
  }
}
