package io.replistore.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes are killed while they write; {@code -Dreplistore.seed=42} chooses other moments. */
@NeedsProcesses
class KilledCommandsTest {
  private static final int ROUNDS = 5;
  private static final long SEED = Long.getLong("replistore.seed", 1);
  private static final int KEYS = 5000;

  @TempDir Path root;
  private final Random random = new Random(SEED);
  private Path backup;

  @BeforeEach
  void makeBackup() {
    backup = root.resolve("backup");
    byte[] noise = new byte[1000];
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (int i = 0; i < KEYS; i++) {
        random.nextBytes(noise);
        store.kv().put("key-" + i, new String(noise, ISO_8859_1));
      }
      store.maintenance().backup(backup);
    }
  }

  private static Process start(Object... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            Replistore.class.getName());
    Arrays.stream(arguments).map(Object::toString).forEach(builder.command()::add);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    return builder
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /** The duration of an uninterrupted command. */
  private static long nanosOf(Object... arguments) throws Exception {
    long start = System.nanoTime();
    assertThat(start(arguments).waitFor()).isZero();
    return System.nanoTime() - start;
  }

  /** Kills a command at a random time, unless it has finished. */
  private void kill(long nanosMax, Object... arguments) throws Exception {
    Process process = start(arguments);
    process.waitFor((long) (random.nextDouble() * nanosMax), TimeUnit.NANOSECONDS);
    process.destroyForcibly().waitFor();
  }

  private static void assertDone(CommandRun run) {
    assertThat(run.status()).as("seed %s: %s", SEED, run).isZero();
  }

  private Object[] restoreInto(Path data) {
    return new Object[] {"restore", backup, data, "--self", "a", "--peers", "a=127.0.0.1:1"};
  }

  @Test
  void restore_isKilled_directoryIsCompleteOrCanBeRestoredAgain() throws Exception {
    long nanos = nanosOf(restoreInto(root.resolve("undisturbed")));
    for (int i = 0; i < ROUNDS; i++) {
      Path data = root.resolve("data-" + i);
      kill(nanos, restoreInto(data));

      CommandRun found = CommandRun.of("inspect", data);
      CommandRun again = CommandRun.of(restoreInto(data));

      assertThat(again.status())
          .as("seed %s, %s: %s, then %s", SEED, i, found, again)
          .isEqualTo(found.status() == 0 ? 2 : 0);
      Path held = root.resolve("held-" + i);
      assertDone(CommandRun.of("backup", data, held));
      assertDone(CommandRun.of("diff", backup, held));
    }
  }

  @Test
  void backup_isKilled_leavesTheOldOneOrTheNew() throws Exception {
    Path data = root.resolve("data");
    assertDone(CommandRun.of(restoreInto(data)));
    Path file = root.resolve("file");
    long nanos = nanosOf("backup", data, file);
    for (int i = 0; i < ROUNDS; i++) {
      kill(nanos, "backup", data, file);

      assertThat(Backup.open(file).verify().keys()).as("seed %s, %s", SEED, i).isEqualTo(KEYS);
    }
  }
}
