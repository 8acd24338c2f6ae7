package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.BackupFolder;
import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the shell commands of the manual: creates the certificates of a cluster, and recovers it
 * from quorum loss and from total loss. Only paths and addresses are substituted.
 */
@DisabledOnOs(OS.WINDOWS)
class DocumentedCommandsTest {
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^ *```sh\\n(.*?)^ *```$");
  private static final String[] NAMES = {"node-a", "node-b", "node-c"};
  private static final String RECOVERY = "operations/disaster-recovery";
  private static final String BACKUP = "operations/backup";

  @TempDir Path root;
  private Path backups;

  @BeforeEach
  void makeDirectory() throws IOException {
    backups = Files.createDirectory(root.resolve("backup"));
  }

  /** Runs the block of {@code page} that contains {@code command}, for {@code member}. */
  private String run(String page, String command, LoopbackCluster cluster, String member)
      throws Exception {
    String block =
        SHELL_BLOCK
            .matcher(Files.readString(Path.of("../../docs", page + ".md")))
            .results()
            .map(found -> found.group(1))
            .filter(text -> text.contains(command))
            .findFirst()
            .orElseThrow();
    CommandRun run =
        CommandRun.ofShell(
            root,
            "set -e\n"
                + block
                    .replace("/backup", backups.toString())
                    .replace("/data/orders", cluster.directory(member).toString())
                    .replace("trial=127.0.0.1:7400", "trial=" + cluster.address(member))
                    .replaceAll("node-a=\\S+", cluster.peers())
                    .replaceAll("(--self|--certificate|--key) node-a", "$1 " + member)
                    .replaceAll("IP:\\S+", "IP:127.0.0.1"));
    assertThat(run.status()).as("%s", run).isZero();
    return run.out();
  }

  private static void lose(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path each : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  private void writeAndBackUp(LoopbackCluster cluster) throws IOException {
    cluster.open(NAMES);
    ReplicatedStore store = cluster.serving("node-a");
    store.kv().put("/config/rate", "100");
    for (String name : NAMES) {
      cluster
          .serving(name)
          .maintenance()
          .scheduleBackups(new BackupFolder(backups), o -> o.every(Duration.ofMinutes(15)));
    }
    await("a backup")
        .atMost(Duration.ofMinutes(2))
        .until(() -> backups.toFile().list((at, name) -> !name.endsWith(".part")).length > 0);
    store.kv().put("/config/later", "1");
  }

  @Test
  @NeedsProcesses
  void commands_afterEachLoss_bringTheDataBack() throws Exception {
    try (LoopbackCluster cluster = new LoopbackCluster(root, NAMES)) {
      assumeTrue(CommandRun.ofShell(root, "command -v openssl").status() == 0, "needs openssl");
      run("reference/tls", "openssl req", cluster, "node-a");
      writeAndBackUp(cluster);

      assertThat(run(BACKUP, "orders.backup trial", cluster, "node-a"))
          .contains("restored 1 keys", "cluster     orders\n", "member      trial\n");

      cluster.serving("node-c").close();
      CommandRun plaintext = CommandRun.of("recover", cluster.directory("node-c"), "--plaintext");
      assertThat(plaintext.errors()).contains("a majority may still have the data", "voter node-a");

      cluster.closeAll();
      lose(cluster.directory("node-a"));
      lose(cluster.directory("node-b"));
      for (String name : NAMES) {
        cluster.release(name); // the command binds one port, and must find the others closed
      }
      assertThat(run(RECOVERY, "replistore recover", cluster, "node-c"))
          .contains("recovered cluster orders");
      cluster.open(NAMES);
      assertThat(cluster.serving("node-a").kv().get("/config/later").exists()).isTrue();

      cluster.closeAll();
      assertThat(run(BACKUP, "replistore assemble", cluster, "node-a")).contains("valid, 1 keys");
      for (String name : NAMES) {
        lose(cluster.directory(name));
        assertThat(run(BACKUP, "--self node-a", cluster, name)).contains("restored 1 keys");
      }
      cluster.open(NAMES);
      ReplicatedStore restored = cluster.serving("node-b");
      assertThat(restored.kv().get("/config/rate").utf8()).isEqualTo("100");
      assertThat(restored.kv().get("/config/later").exists())
          .as("written after the backup")
          .isFalse();
    }
  }
}
