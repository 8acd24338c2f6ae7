package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.NeedsProcesses;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PlatformTest {
  @TempDir Path root;

  @Test
  @NeedsProcesses
  void scenarios_belowAFolderWithAnEmoji_pass() throws Exception {
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "a UTF-8 locale");

    try (var scenarios =
        new PlatformScenarios(root, TcpCluster.freePorts(PlatformScenarios.PORTS))) {
      scenarios.runAll();
    }

    assertThat(root).isEmptyDirectory();
  }

  /** Preallocated blocks do not count in a file's length, so only {@code du} shows them. */
  @Test
  void emptyMember_takesLessThanOneMebibyteOfDisk() throws Exception {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      cluster.any().kv().put("key", "value");

      Process du = new ProcessBuilder("du", "-sk", root.toString()).start();
      String kibibytes = new String(du.getInputStream().readAllBytes(), UTF_8).split("\\s", 2)[0];

      assertThat(Long.parseLong(kibibytes)).isLessThan(1024);
    }
  }

  /** The limit that keeps the preallocation small must not cause flushes. */
  @Test
  void log_growsBeyondItsPreallocation_isNotFlushed() {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      String log = cluster.directory(cluster.any().cluster().self().name()) + "/log";
      for (int i = 0; i < 4; i++) {
        cluster.any().kv().put("key", "v".repeat(300_000));
      }

      assertThat(new File(log).list())
          .noneMatch(name -> name.endsWith(".sst"))
          .filteredOn(name -> name.endsWith(".log"))
          .hasSize(1);
    }
  }
}
