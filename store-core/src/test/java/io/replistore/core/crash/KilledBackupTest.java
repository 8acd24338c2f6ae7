package io.replistore.core.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that is killed while it overwrites a backup. */
@NeedsProcesses
class KilledBackupTest {
  @TempDir Path directory;

  /** Writes one backup after another until it is killed. */
  public static void main(String[] args) {
    Path file = Path.of(args[0]);
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (int i = 0; i < 1_000; i++) {
        store.kv().put("k" + i, "v".repeat(2_000) + i);
      }
      while (true) {
        store.kv().put("last", Long.toString(store.status().revision().value()));
        store.maintenance().backup(file);
      }
    }
  }

  private Process start(Path file) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            KilledBackupTest.class.getName(),
            file.toString())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start();
  }

  private boolean isWriting(Path kept) throws IOException {
    try (Stream<Path> files = Files.list(kept)) {
      return files.anyMatch(file -> file.toString().endsWith(".part"));
    }
  }

  @Test
  void backup_processKilled_leavesACompleteBackup() throws Exception {
    Path kept = Files.createDirectory(directory.resolve("kept"));
    Path file = kept.resolve("backup");
    Process process = start(file);
    try {
      await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(file));
      await().pollInterval(Duration.ofMillis(1)).until(() -> isWriting(kept));
    } finally {
      process.destroyForcibly().waitFor();
    }

    assertThat(Backup.open(file).verify().keys()).isEqualTo(1_001);
  }
}
