package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher manages its AOT cache, with a script in place of Java. */
@NeedsProcesses
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
  private static final String JAVA =
      """
      #!/bin/sh
      case $* in
        *-Xinternalversion) echo "${BUILD:-25}" ;;
        *-Xlog:gc+init*)
          echo "[gc,init] Memory: ${MEMORY:-8G}"
          echo "[gc,init] Heap Max Capacity: ${HEAP:-256M}" ;;
        *AOTMode=record*)
          echo "$$ $* ${JDK_JAVA_OPTIONS:-}" >>"$JAVA_HOME/trainings"
          echo noise; echo noise >&2
          [ -z "${HANG:-}" ] || exec sleep 600 ;;
        *AOTMode=create*)
          for word; do case $word in -XX:AOTCache=*) echo classes >"${word#*=}" ;; esac; done
          exit "${CREATE_STATUS:-0}" ;;
        *-XX:AOTCache=*) echo cached; exit 7 ;;
        *) echo plain; exit 7 ;;
      esac
      """;

  @TempDir Path directory;

  private final Map<String, String> environment = new HashMap<>();
  private final List<ProcessHandle> stuck = new ArrayList<>();
  private Path launcher;
  private Path cache;

  @BeforeEach
  void install() throws IOException {
    script(Files.createDirectory(directory.resolve("bin")).resolve("java"), JAVA);
    String text = Files.readString(Path.of("..", "launcher.sh"));
    launcher = script(directory.resolve("store-server"), text.replace("@name@", "store-server"));
    cache = Files.createDirectories(directory.resolve("my cache/replistore"));
  }

  @AfterEach
  void endTrainings() {
    stuck.forEach(ProcessHandle::destroyForcibly);
    Trainings.awaitEnd(launcher);
  }

  private static Path script(Path file, String text) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
  }

  private Process start(String... arguments) throws IOException {
    return start(Stream.concat(Stream.of(launcher.toString()), Stream.of(arguments)).toList());
  }

  private Process start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", directory.toString());
    builder.environment().put("XDG_CACHE_HOME", cache.getParent().toString());
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Returns all output of a run, after the training that it may have started. */
  private String run(String... arguments) throws Exception {
    String output = outputOf(start(arguments));
    Trainings.awaitEnd(launcher);
    return output;
  }

  /** The exit status must be Java's. */
  private static String outputOf(Process process) throws Exception {
    await().pollDelay(Duration.ZERO).until(() -> !process.isAlive());
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(7);
    return output.strip();
  }

  private List<String> threeRuns(String... arguments) throws Exception {
    return List.of(run(arguments), run(arguments), run(arguments));
  }

  private List<String> trainings() throws IOException {
    Path file = directory.resolve("trainings");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(cache)) {
      return files.toList();
    }
  }

  /** Returns the JVM of a training that is stuck. The run that started it has ended. */
  private ProcessHandle startHanging() throws Exception {
    run();
    environment.put("HANG", "yes");
    // Unlike Java's Process, a shell reads the output until all writers have closed it.
    Process shell =
        start(
            List.of(
                "sh", "-c", "out=$(\"$0\" 3>&1); s=$?; echo $out; exit $s", launcher.toString()));
    environment.remove("HANG");
    await().until(() -> !trainings().isEmpty());
    ProcessHandle trainer =
        ProcessHandle.of(Long.parseLong(trainings().getFirst().split(" ")[0])).orElseThrow();
    stuck.add(trainer);
    assertThat(outputOf(shell)).isEqualTo("plain");
    return trainer;
  }

  private void ageFiles() throws IOException {
    for (Path file : files()) {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
    }
  }

  @Test
  void secondRun_trainsOnceWithoutTheUsersArgumentsAndDeletesOldArchives() throws Exception {
    Files.createFile(cache.resolve("store-server-1.2.jsa"));
    environment.put("JAVA_OPTS", "-Xmx1g -Xlog:gc:real.log");
    environment.put("JDK_JAVA_OPTIONS", "-Dreal=1");

    assertThat(threeRuns("--data-dir=real")).containsExactly("plain", "plain", "cached");

    assertThat(trainings()).singleElement().asString().contains("-Xmx1g").doesNotContain("real");
    assertThat(files()).singleElement().asString().endsWith(".aot");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ctl", "--version"})
  void shortCommand_usesACacheButNeverTrains(String command) throws Exception {
    run();
    assertThat(threeRuns(command)).containsOnly("plain");
    run();
    assertThat(run(command)).isEqualTo("cached");
  }

  @ParameterizedTest
  @CsvSource({
    "BUILD, 26",
    "JAVA_OPTS, -XX:+UseZGC",
    "JAVA_OPTS, -XX:MaxHeapSize=40g",
    "JAVA_TOOL_OPTIONS, -Xmx40g"
  })
  void changedJvm_getsItsOwnCache(String variable, String value) throws Exception {
    threeRuns();
    environment.put(variable, value);
    assertThat(threeRuns()).containsExactly("plain", "plain", "cached");
  }

  @Test
  void changedJar_getsItsOwnCacheAndOldOnesAreLimited() throws Exception {
    for (int release = 0; release < 6; release++) {
      Files.writeString(launcher, Files.readString(launcher) + "\n");
      assertThat(threeRuns()).containsExactly("plain", "plain", "cached");
    }
    assertThat(files()).hasSize(4);
  }

  @Test
  void jarOverwrittenWithTheSameSizeAndTime_getsANewCache() throws Exception {
    threeRuns();
    FileTime time = Files.getLastModifiedTime(launcher);
    Files.write(launcher, Files.readAllBytes(launcher));
    Files.setLastModifiedTime(launcher, time);

    assertThat(threeRuns()).containsExactly("plain", "plain", "cached");
  }

  @Test
  void jarFromTheFuture_doesNotTrainAgainAndAgain() throws Exception {
    Files.setLastModifiedTime(launcher, FileTime.from(Instant.now().plus(Duration.ofDays(1))));
    threeRuns();
    assertThat(threeRuns()).containsOnly("plain");
    assertThat(trainings()).hasSize(1);
  }

  @Test
  void damagedCache_isReplaced() throws Exception {
    threeRuns();
    Files.writeString(files().getFirst(), "clashes\n");
    assertThat(threeRuns()).containsExactly("plain", "plain", "cached");
  }

  @ParameterizedTest
  @CsvSource({
    "MEMORY, 1024M",
    "HEAP, 7500M",
    "_JAVA_OPTIONS, -javaagent:a.jar",
    "JAVA_OPTS, -XX:AOTMode=auto",
    "JAVA_OPTS, -XX:StartFlightRecording",
    "JAVA_OPTS, --add-opens java.base/java.lang=ALL-UNNAMED",
    "JAVA_TOOL_OPTIONS, -javaagent:a.jar"
  })
  void unsuitableJvm_neverTrains(String variable, String value) throws Exception {
    environment.put(variable, value);
    assertThat(threeRuns()).containsOnly("plain");
    assertThat(trainings()).isEmpty();
  }

  @Test
  void failedCreation_leavesNoPartAndIsRepeatedAfterADay() throws Exception {
    environment.put("CREATE_STATUS", "1");
    assertThat(threeRuns()).containsOnly("plain");
    assertThat(trainings()).hasSize(1);
    assertThat(files())
        .filteredOn(Files::isDirectory)
        .singleElement()
        .matches(work -> work.toFile().list().length == 0);

    environment.clear();
    ageFiles();
    assertThat(List.of(run(), run())).containsExactly("plain", "cached");
  }

  @Test
  void signalToTheTraining_endsItsJvmAndTheNextRunTrainsAgain() throws Exception {
    ProcessHandle trainer = startHanging();

    trainer.parent().orElseThrow().destroy();

    Trainings.awaitEnd(launcher);
    assertThat(trainer.isAlive()).isFalse();
    assertThat(List.of(run(), run())).containsExactly("plain", "cached");
  }

  @Test
  void trainingHangsOrWasKilled_noRunWaitsForIt() throws Exception {
    ProcessHandle trainer = startHanging();
    assertThat(outputOf(start())).isEqualTo("plain");

    trainer.parent().orElseThrow().destroyForcibly();
    trainer.destroyForcibly();
    assertThat(run()).isEqualTo("plain");
    assertThat(trainings()).hasSize(1);

    ageFiles();
    assertThat(List.of(run(), run())).containsExactly("plain", "cached");
    assertThat(files()).hasSize(1);
  }
}
