package io.replistore.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes are killed while they write; {@code -Dreplistore.seed=42} chooses other moments. */
@NeedsProcesses
class KilledCommandsTest {
  private static final int HITS = 4;
  private static final int MISSES_MAX = 20;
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

  /** Starts a command, and returns when it has ended or begun to write below {@code output}. */
  private static Process startWriting(Path output, Object... arguments) throws IOException {
    Set<String> before = namesIn(output);
    Process process = start(arguments);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> !process.isAlive() || !before.containsAll(namesIn(output)));
    return process;
  }

  private static Set<String> namesIn(Path directory) {
    return Set.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]));
  }

  /** For how long an uninterrupted command writes. */
  private static long nanosOf(Path output, Object... arguments) throws Exception {
    Process process = startWriting(output, arguments);
    long start = System.nanoTime();
    assertThat(process.waitFor()).isZero();
    return System.nanoTime() - start;
  }

  /** Kills a command at a random time after its first write, unless it has finished. */
  private void kill(long nanosMax, Path output, Object... arguments) throws Exception {
    Process process = startWriting(output, arguments);
    process.waitFor((long) (random.nextDouble() * nanosMax), TimeUnit.NANOSECONDS);
    process.destroyForcibly().waitFor();
  }

  private interface Round {
    /** Returns whether the kill has interrupted a write. */
    boolean run(int number, long nanosMax) throws Exception;
  }

  /** After a kill that came too late, the next one comes earlier. */
  private static void repeatUntilWritesWereHit(long nanos, Round round) throws Exception {
    for (int hits = 0, misses = 0; hits < HITS; ) {
      assertThat(misses).as("seed %s: kills that hit no write", SEED).isLessThan(MISSES_MAX);
      if (round.run(hits + misses, nanos >> misses)) {
        hits++;
      } else {
        misses++;
      }
    }
  }

  private static void assertDone(CommandRun run) {
    assertThat(run.status()).as("seed %s: %s", SEED, run).isZero();
  }

  private Object[] restoreInto(Path data) {
    return new Object[] {"restore", backup, data, "--self", "a", "--peers", "a=127.0.0.1:1"};
  }

  @Test
  void restore_isKilled_directoryIsCompleteOrCanBeRestoredAgain() throws Exception {
    Path undisturbed = root.resolve("undisturbed");
    repeatUntilWritesWereHit(
        nanosOf(undisturbed, restoreInto(undisturbed)),
        (i, nanos) -> {
          Path data = root.resolve("data-" + i);
          kill(nanos, data, restoreInto(data));
          boolean hasBegun = !namesIn(data).isEmpty();

          CommandRun found = CommandRun.of("inspect", data);
          CommandRun again = CommandRun.of(restoreInto(data));
          assertThat(again.status())
              .as("seed %s, %s: %s, then %s", SEED, i, found, again)
              .isEqualTo(found.status() == 0 ? 2 : 0);
          Path held = root.resolve("held-" + i);
          assertDone(CommandRun.of("backup", data, held));
          assertDone(CommandRun.of("diff", backup, held));
          return hasBegun && found.status() != 0;
        });
  }

  @Test
  void backup_isKilled_leavesTheOldOneOrTheNew() throws Exception {
    Path data = root.resolve("data");
    assertDone(CommandRun.of(restoreInto(data)));
    Path folder = Files.createDirectory(root.resolve("folder"));
    Path file = folder.resolve("file");
    repeatUntilWritesWereHit(
        nanosOf(folder, "backup", data, file),
        (i, nanos) -> {
          Set<String> before = namesIn(folder);
          kill(nanos, folder, "backup", data, file);

          assertThat(Backup.open(file).verify().keys()).as("seed %s, %s", SEED, i).isEqualTo(KEYS);
          return !before.containsAll(namesIn(folder)); // its incomplete file
        });
  }
}
