package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands that work on data directories; {@link DocumentedCommandsTest} runs them on a
 * cluster.
 */
@NeedsSockets
class DirectoryCommandsTest {
  /** Never contacted. */
  private static final String PEERS = "a=127.0.0.1:1";

  @TempDir Path root;
  private Path backup;
  private Path data;

  @BeforeEach
  void makeBackup() {
    backup = root.resolve("backup");
    data = root.resolve("data");
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("key", "x".repeat(1000));
      store.maintenance().backup(backup);
    }
  }

  private CommandRun restore(Object... more) {
    Object[] arguments = new Object[more.length + 7];
    Object[] first = {"restore", backup, data, "--self", "a", "--peers", PEERS};
    System.arraycopy(first, 0, arguments, 0, first.length);
    System.arraycopy(more, 0, arguments, first.length, more.length);
    return CommandRun.of(arguments);
  }

  private void assertRejected(CommandRun run, String why) {
    assertThat(run.errors()).startsWith("replistore: ").contains(why).doesNotContain("\tat ");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void backup_ofRestoredDirectory_hasTheSameValues() {
    assertThat(restore().out())
        .startsWith("restored 1 keys for member a of cluster local\ninitial members: a");
    Path again = root.resolve("again");

    assertThat(CommandRun.of("backup", data, again).out()).startsWith(again + ": valid, 1 keys at");

    assertThat(CommandRun.of("diff", backup, again).status()).isZero();
    assertThat(CommandRun.of("inspect", data, "--json").out())
        .contains("\"clusterId\"")
        .contains("\"cluster\":\"local\"", "\"member\":\"a\"");
  }

  @Test
  void backup_withoutHistory_omitsEarlierValues() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1).directory(data))) {
      cluster.member("a").store().kv().put("key", "earlier");
      cluster.member("a").store().kv().put("key", "current");
    }
    Path member = data.resolve("a");
    Path whole = root.resolve("whole");
    Path present = root.resolve("present");

    assertThat(CommandRun.of("backup", member, whole).status()).isZero();
    assertThat(CommandRun.of("backup", member, present, "--without-history").status()).isZero();

    assertThat(CommandRun.of("inspect", whole, "key", "--revision", 2).out()).contains("earlier");
    assertThat(CommandRun.of("inspect", present, "key", "--revision", 2).status()).isNotZero();
    assertThat(CommandRun.of("inspect", present, "key").out()).contains("current");
  }

  @Test
  void restore_responseLimit_isApplied() {
    assertRejected(
        restore("--limit", "responseBytesMax=0"), "responseBytesMax must be positive: 0");
    assertThat(restore("--limit", "responseBytesMax=100000000").status()).isZero();
  }

  @Test
  void recover_caFileIsMissing_namesIt() {
    restore();
    Path tls = Path.of("../../store-raft/src/test/resources/tls");

    CommandRun run =
        CommandRun.of(
            "recover",
            data,
            "--certificate",
            tls.resolve("member.pem"),
            "--key",
            tls.resolve("member.key.pem"),
            "--trusted-ca",
            root.resolve("missing-ca.pem"));

    assertRejected(run, "missing-ca.pem");
  }

  @Test
  void restore_intoData_isRejected() {
    restore();

    assertRejected(restore(), "must be empty");
  }

  @Test
  void restore_limitIsTooSmall_namesTheLimit() {
    assertRejected(restore("--limit", "quotaBytes=500"), "quotaBytes");
    assertRejected(restore("--limit", "watchersMax=5"), "watchersMax");
    assertRejected(restore("--limit", "valueBytesMax=3000000000"), "valueBytesMax");
    assertThat(restore("--limit", "quotaBytes=5000").status()).isZero();
  }

  @Test
  void restore_damagedBackup_canBeRetriedWithAValidOne() throws IOException {
    byte[] whole = Files.readAllBytes(backup);
    Files.write(backup, java.util.Arrays.copyOf(whole, whole.length - 50));
    assertRejected(restore(), "is truncated");

    Files.write(backup, whole);
    assertThat(restore().status()).isZero();
  }

  @Test
  void restore_selfIsNoPeer_isRejected() {
    assertRejected(
        CommandRun.of("restore", backup, data, "--self", "b", "--peers", PEERS), "must include b");
    assertThat(data).doesNotExist();
  }

  @Test
  void commands_directoryWithoutOrWithOpenMember_areRejected() throws IOException {
    assertRejected(
        CommandRun.of("inspect", Files.createDirectory(root.resolve("empty"))), "no member data");
    assertRejected(CommandRun.of("inspect", root, "key"), "is a directory");
    assertRejected(CommandRun.of("recover", root, data), "--plaintext");
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("one")
            .self("a", "127.0.0.1:" + LoopbackPorts.free())
            .dataDirectory(data)
            .build();
    try (ReplicatedStore open = RaftStore.open(config)) {
      assertRejected(CommandRun.of("backup", data, root.resolve("again")), "in use");
      assertThat(open.status().failure()).isEmpty();
    }
  }

  @Test
  void assemble_emptyFolder_isRejected() {
    assertRejected(
        CommandRun.of("assemble", root, root.resolve("again"), "--cluster", "orders"), "orders");
  }
}
