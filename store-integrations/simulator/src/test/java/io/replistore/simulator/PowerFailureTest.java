package io.replistore.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.DSYNC;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test starts with the durable file {@code a=old}, and lists all states after a failure. */
@Simulated(seeds = 1)
class PowerFailureTest {
  private static final int ROUNDS = 100;

  private Simulation simulation;
  private SimulatedProcess process;
  private Path directory;
  private Path a;
  private Path b;

  private interface Work {
    void run() throws IOException;
  }

  @BeforeEach
  void start(Simulation simulation) {
    this.simulation = simulation;
    process = simulation.process("p", self -> {});
    directory = process.disk().directory().resolve("files");
    a = directory.resolve("a");
    b = directory.resolve("b");
  }

  @Test
  void overwrite_isLostOrTorn() throws IOException {
    assertThat(outcomes(() -> Files.writeString(a, "xy")))
        .containsExactlyInAnyOrder("a=old", "a=", "a=x", "a=xy");
  }

  @Test
  void append_keepsWhatWasSynced() throws IOException {
    Work work =
        () -> {
          try (FileOutputStream out = new FileOutputStream(a.toFile(), true)) {
            out.write('1');
            out.getFD().sync();
            out.write("23".getBytes(UTF_8));
          }
        };

    assertThat(outcomes(work)).containsExactlyInAnyOrder("a=old1", "a=old12", "a=old123");
  }

  @Test
  void writeInPlace_keepsTheOtherBytes() throws IOException {
    Work work =
        () -> {
          try (RandomAccessFile file = new RandomAccessFile(a.toFile(), "rw")) {
            file.writeBytes("xy");
          }
        };

    assertThat(outcomes(work)).containsExactlyInAnyOrder("a=old", "a=xld", "a=xyd");
  }

  @Test
  void synchronousWrite_survives() throws IOException {
    assertThat(outcomes(() -> Files.writeString(a, "1", APPEND, DSYNC))).containsExactly("a=old1");
  }

  @Test
  void rename_withoutDirectorySync_isUndoneAtomically() throws IOException {
    Work work =
        () -> {
          DurableFiles.syncFile(Files.writeString(b, "new"));
          Files.move(b, a, ATOMIC_MOVE);
        };

    assertThat(outcomes(work)).containsExactlyInAnyOrder("a=old", "a=old b=new", "a=new");
  }

  @Test
  void rename_withoutFileSync_losesTheContent() throws IOException {
    Work work =
        () -> {
          assertThat(Files.writeString(b, "x").toFile().renameTo(a.toFile())).isTrue();
          DurableFiles.syncDirectory(directory);
        };

    assertThat(outcomes(work)).containsExactlyInAnyOrder("a=", "a=x");
  }

  @Test
  void rename_intoAnUnsyncedDirectory_keepsOneName() throws IOException {
    assertThat(outcomes(() -> Files.move(a, Files.createDirectory(b).resolve("c"))))
        .containsExactlyInAnyOrder("a=old", "a=old b/", "b/ b/c=old");
  }

  @Test
  void directory_withoutParentSync_isLostWithItsSyncedFiles() throws IOException {
    Work work = () -> DurableFiles.replace(Files.createDirectory(b).resolve("c"), new byte[0]);

    assertThat(outcomes(work)).containsExactlyInAnyOrder("a=old", "a=old b/ b/c=");
  }

  @Test
  void linkAndDeletion_areUndoneIndependently() throws IOException {
    Work work =
        () -> {
          Files.createLink(b, a);
          Files.delete(a);
        };

    assertThat(outcomes(work)).containsExactlyInAnyOrder("a=old", "a=old b=old", "b=old", "");
  }

  @Test
  void copy_isLostOrTorn() throws IOException {
    assertThat(outcomes(() -> Files.copy(a, b))).contains("a=old", "a=old b=", "a=old b=old");
  }

  @Test
  void syncedChanges_survive() throws IOException {
    Work work =
        () -> {
          DurableFiles.replace(a, "new".getBytes(UTF_8));
          Path temporary = Files.createDirectory(directory.resolve("temporary"));
          Files.createLink(temporary.resolve("c"), Files.writeString(temporary.resolve("d"), "x"));
          Files.delete(temporary.resolve("d"));
          DurableFiles.syncTree(Files.move(temporary, b));
        };

    assertThat(outcomes(work)).containsExactly("a=new b/ b/c=x");
  }

  @Test
  void kill_losesNothingUntilALaterPowerFailure() throws IOException {
    Consumer<SimulatedProcess> kill =
        killed -> {
          killed.end("is killed", false);
          assertThat(a).doesNotExist();
          killed.restart();
        };

    assertThat(outcomes(() -> Files.delete(a), kill)).containsExactlyInAnyOrder("a=old", "");
  }

  @Test
  void writeBack_makesChangesDurableAfter30Seconds() throws IOException {
    Work work = () -> Files.move(Files.writeString(a, "new"), b);

    assertThat(outcomes(work, idle -> simulation.sleep(Duration.ofSeconds(30)), 20))
        .containsExactly("b=new");
  }

  @Test
  void sharedDirectory_keepsWhatAnotherMachineHasSynced() throws IOException {
    SimulatedProcess other = simulation.process("other", self -> {});
    Work write = () -> DurableFiles.replace(b.resolve("c"), new byte[0]);

    assertThat(outcomes(() -> Files.createDirectory(b), creator -> run(other, write)))
        .containsExactly("a=old b/ b/c=");
  }

  private Set<String> outcomes(Work work) throws IOException {
    return outcomes(work, unchanged -> {});
  }

  private Set<String> outcomes(Work work, Consumer<SimulatedProcess> then) throws IOException {
    return outcomes(work, then, ROUNDS);
  }

  private Set<String> outcomes(Work work, Consumer<SimulatedProcess> then, int rounds)
      throws IOException {
    Set<String> outcomes = new TreeSet<>();
    for (int i = 0; i < rounds; i++) {
      DurableFiles.deleteTree(directory);
      Files.createDirectory(directory);
      Files.writeString(a, "old");
      run(process, work);
      then.accept(process);
      process.end("loses power", true);
      outcomes.add(files());
      process.restart();
    }
    return outcomes;
  }

  private static void run(SimulatedProcess process, Work work) {
    var _ =
        process.call(() -> {
          work.run();
          return work;
        });
  }

  private String files() throws IOException {
    List<String> files = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted().skip(1).toList()) {
        String content = Files.isDirectory(path) ? "/" : "=" + Files.readString(path);
        files.add(directory.relativize(path) + content);
      }
    }
    return String.join(" ", files);
  }
}
