package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.RaftRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that read backups. */
class BackupCommandsTest {
  @TempDir Path directory;
  private Path monday;
  private Path tuesday;

  @BeforeEach
  void makeBackups() {
    monday = directory.resolve("monday");
    tuesday = directory.resolve("tuesday");
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("/config/name", "Grüße\n");
      store.kv().put("/config/rate", "100");
      store.kv().put("/state", "1");
      store.kv().put(Bytes.of((byte) 0xff), Bytes.of((byte) 27));
      store.maintenance().backup(monday);
      store.kv().delete("/config/name");
      store.kv().put("/config/rate", "200");
      store.kv().put("/config/\u00fc", "");
      store.kv().put("/state", "1");
      store.maintenance().backup(tuesday);
    }
  }

  @Test
  void restore_countsTheKeysThatItRestored() {
    Path file = directory.resolve("held");
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("token", "1", o -> o.ttl(Duration.ofDays(1)));
      assertThat(store.coordination().lock("l").tryLock()).isPresent();
      store.kv().put("later", "1");
      store.maintenance().backup(file);
    }

    CommandRun run =
        CommandRun.of(
            "restore",
            file,
            directory.resolve("data"),
            "--revision=3",
            "--self=a",
            "--peers=a=127.0.0.1:1");

    assertThat(run.out())
        .contains("restored 1 keys", "dropped 1 keys of locks, claims and service registrations")
        .doesNotContain("warning");
    assertThat(directory.resolve("data/IDENTITY")).content().contains("format=5");
  }

  @Test
  void restoreAndRecover_advanceSequences_andPrintThat() {
    Path file = directory.resolve("ids");
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.coordination().sequence("ids").reserve(7);
      store.maintenance().backup(file);
    }
    Path data = directory.resolve("data");
    String peers =
        "--peers=a=127.0.0.1:%d,b=127.0.0.1:%d".formatted(LoopbackPorts.free(2).toArray());

    CommandRun restore =
        CommandRun.of("restore", file, data, "--sequence-jump=500", "--self=a", peers);
    CommandRun recover = CommandRun.of("recover", data, "--plaintext");

    assertThat(restore.out()).contains("advanced 1 sequences by 500,");
    assertThat(recover.out()).contains("advanced 1 sequences by 100000000,");
    Path recovered = directory.resolve("recovered");
    RaftRecovery.backup(data, recovered, o -> o);
    try (ReplicatedStore store =
        InMemoryStore.restore(Backup.open(recovered), r -> r.sequenceJump(0), o -> o)) {
      assertThat(store.coordination().sequence("ids").next()).isEqualTo(100_000_508);
    }
  }

  @Test
  void export_leaseEndedAfterTheRevision_keepsTheKeyAndItsTtl() {
    BackupFolder folder = new BackupFolder(directory.resolve("kept"));
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      store.maintenance().scheduleBackups(folder, o -> o.incrementalEvery(Duration.ofMinutes(1)));
      clock.advance(Duration.ZERO);
      store.kv().put("token", "1", o -> o.ttl(Duration.ofDays(1)));
      store.kv().delete("token");
      clock.advance(Duration.ofMinutes(1));
    }
    Path file = directory.resolve("assembled");
    Path snapshot = directory.resolve("snapshot");
    new BackupArchive(folder, "local").assemble(file, Revision.of(2));

    assertThat(CommandRun.of("export", file, snapshot).out())
        .contains("1 keys at", "1 leases")
        .doesNotContain("warning");

    EtcdImport.forReading(snapshot, file);
    try (ReplicatedStore store = InMemoryStore.restore(Backup.open(file))) {
      assertThat(store.leases().timeToLive(store.kv().get("token").keyValue().lease()).granted())
          .hasDays(1);
    }
  }

  @Test
  void verify_validBackups_countsTheirKeys() {
    CommandRun run = CommandRun.of("verify", monday, tuesday);

    assertThat(run.out())
        .isEqualTo(
            monday
                + ": valid, 4 keys at revision 5\n"
                + tuesday
                + ": valid, 4 keys at revision 9\n");
    assertThat(run.status()).isZero();
    String escaped = monday.toString().replace("\\", "\\\\");
    assertThat(CommandRun.of("verify", "--json", monday).out())
        .startsWith("{\"file\":\"" + escaped + "\",\"summary\":{\"header\":{\"format\":2,")
        .contains("\"keys\":4,");
  }

  @Test
  void verify_changes_reportsWhetherTheyAreValid() throws IOException {
    BackupFolder folder = new BackupFolder(directory.resolve("kept"));
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      store.maintenance().scheduleBackups(folder, o -> o.incrementalEvery(Duration.ofMinutes(1)));
      clock.advance(Duration.ofMinutes(1));
      store.kv().put("a", "1");
      clock.advance(Duration.ofMinutes(1));
    }
    String name =
        folder.list().stream().filter(one -> one.endsWith(".changes")).findFirst().orElseThrow();
    Path changes = directory.resolve("kept").resolve(name);

    CommandRun run = CommandRun.of("verify", changes);
    assertThat(run.out()).isEqualTo(changes + ": valid, changes up to revision 2\n");
    assertThat(run.status()).isZero();

    Files.write(changes, Arrays.copyOf(Files.readAllBytes(changes), 100));
    assertThat(CommandRun.of("verify", changes).status()).isEqualTo(1);
  }

  @Test
  void verify_truncatedBackup_exitsWith1AndContinues() throws IOException {
    byte[] whole = Files.readAllBytes(monday);
    Files.write(monday, Arrays.copyOf(whole, whole.length - 10));

    CommandRun run = CommandRun.of("verify", monday, tuesday);

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.errors()).startsWith("replistore: the backup " + monday + " is truncated");
    assertThat(run.out()).startsWith(tuesday + ": valid");
  }

  @Test
  void inspect_backup_printsTheHeader() {
    assertThat(CommandRun.of("inspect", monday).out())
        .contains("cluster     local\n", "revision    5\n", "history     all\n");
    assertThat(CommandRun.of("inspect", "--json", monday).out()).contains("\"revision\":5,");
  }

  @Test
  void inspect_keys_areEscapedReversibly() {
    assertThat(CommandRun.of("inspect", monday, "--all").out())
        .isEqualTo("/config/name\tGrüße\\n\n/config/rate\t100\n/state\t1\n\\xff\t\\x1b\n");
    assertThat(CommandRun.of("inspect", monday, "\\xff").out()).isEqualTo("\\xff\t\\x1b\n");
    assertThat(CommandRun.of("inspect", monday, "/config/name", "--raw").out())
        .isEqualTo("Grüße\n");
    assertThat(CommandRun.of("inspect", monday, "/config/name", "--json").out())
        .contains("\"value\":\"Gr\\u00FC\\u00DFe\\n\"", "\"modRevision\":2");
    assertThat(
            CommandRun.of("inspect", monday, "--prefix", "/config/", "--limit", 1, "--keys-only")
                .out())
        .isEqualTo("/config/name\n");
  }

  @Test
  void inspect_earlierRevision_readsTheHistory() {
    assertThat(CommandRun.of("inspect", tuesday, "/config/rate", "--revision", 5).out())
        .isEqualTo("/config/rate\t100\n");
  }

  @Test
  void inspect_unknownKey_exitsWith1() {
    assertThat(CommandRun.of("inspect", tuesday, "/config/name"))
        .isEqualTo(new CommandRun(1, "", "replistore: no key /config/name at revision 9\n"));
  }

  @Test
  void diff_twoBackups_listsWhatChanged() {
    assertThat(CommandRun.of("diff", monday, tuesday))
        .isEqualTo(
            new CommandRun(
                1,
                """
                - /config/name\tGrüße\\n
                - /config/rate\t100
                + /config/rate\t200
                + /config/ü\t
                ~ /state\t1
                """,
                ""));
    assertThat(CommandRun.of("diff", monday, tuesday, "--values", "--prefix", "/state"))
        .isEqualTo(new CommandRun(0, "", ""));
  }

  /** A usage error prints a short message, never a stack trace. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "inspct",
        "inspect",
        "inspect missing",
        "inspect monday --jsn",
        "inspect monday --limit x --all",
        "inspect monday --limit 0 --all",
        "inspect monday --revision -1 a",
        "inspect monday --revision 99 a",
        "inspect monday a --all",
        "inspect monday a\\b",
        "inspect monday --all --prefix a",
        "diff monday",
        "diff monday missing",
        "verify .",
        "inspect \ufffd",
      })
  void usageError_isReportedInOneOrTwoLines(String typed) {
    Object[] arguments =
        Arrays.stream(typed.split(" "))
            .filter(one -> !one.isEmpty())
            .map(one -> one.equals("monday") ? monday.toString() : one)
            .toArray();

    CommandRun run = CommandRun.of(arguments);

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
    assertThat(run.errors()).startsWith("replistore: ").doesNotContain("Exception");
    assertThat(run.errors().lines().count()).isLessThanOrEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify", "inspect", "diff", "backup", "assemble", "restore", "recover"})
  void help_ofEachCommand_isPrinted(String command) {
    CommandRun run = CommandRun.of(command, "--help");

    assertThat(run.out()).startsWith("Usage: replistore " + command + " ");
    assertThat(run.status()).isZero();
    assertThat(CommandRun.of("--help").out()).contains("  " + command + " ");
  }

  /** In a separate process, with an ASCII locale, a closed pipe and a full file. */
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void output_inShell_isAsTheShellExpects() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (int i = 0; i < 3000; i++) {
        store.kv().put("/ü/" + i, "x".repeat(100));
      }
      store.maintenance().backup(directory.resolve("large"));
    }

    CommandRun run =
        CommandRun.ofShell(
            directory,
            """
            set -o pipefail
            export LC_ALL=C
            replistore inspect large --all --keys-only | head -n 1
            echo "$?"
            (ulimit -f 100; replistore inspect large --all >full)
            echo "$?"
            """);

    assertThat(run.out()).isEqualTo("/ü/0\n0\n2\n");
    assertThat(run.errors())
        .startsWith("replistore: cannot write the output: File too large")
        .hasLineCount(1);
  }
}
