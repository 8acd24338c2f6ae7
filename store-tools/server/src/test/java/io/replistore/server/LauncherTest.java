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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
        *-Xlog:gc+init*) echo "[gc,init] Memory: ${MEMORY:-8G}" ;;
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
  private Path launcher;
  private Path cache;

  @BeforeEach
  void install() throws IOException {
    script(Files.createDirectory(directory.resolve("bin")).resolve("java"), JAVA);
    installAs("store-server");
    cache = Files.createDirectories(directory.resolve("my cache/replistore"));
  }

  private void installAs(String name) throws IOException {
    String text = Files.readString(Path.of("..", "launcher.sh"));
    launcher = script(directory.resolve(name), text.replace("@name@", name));
  }

  private static Path script(Path file, String text) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
  }

  private Process start(String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(launcher.toString()).redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", directory.toString());
    builder.environment().put("XDG_CACHE_HOME", cache.getParent().toString());
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Returns all output of a run, whose exit status must be Java's. */
  private String run(String... arguments) throws Exception {
    Process process = start(arguments);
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

  /** Returns a second run that is stuck in its training. */
  private Process startHanging() throws Exception {
    run();
    environment.put("HANG", "yes");
    Process process = start();
    environment.remove("HANG");
    await().until(() -> !trainings().isEmpty());
    return process;
  }

  private ProcessHandle trainer() throws IOException {
    return ProcessHandle.of(Long.parseLong(trainings().getFirst().split(" ")[0])).orElseThrow();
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

    assertThat(threeRuns("--data-dir=real")).containsExactly("plain", "cached", "cached");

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
  @CsvSource({"BUILD, 26", "JAVA_OPTS, -XX:+UseZGC", "JAVA_TOOL_OPTIONS, -Xmx40g"})
  void changedJvm_getsItsOwnCache(String variable, String value) throws Exception {
    threeRuns();
    environment.put(variable, value);
    assertThat(threeRuns()).containsExactly("plain", "cached", "cached");
  }

  @Test
  void changedJar_getsItsOwnCacheAndOldOnesAreLimited() throws Exception {
    for (int release = 0; release < 6; release++) {
      Files.writeString(launcher, Files.readString(launcher) + "\n");
      assertThat(threeRuns()).containsExactly("plain", "cached", "cached");
    }
    assertThat(files()).hasSize(4);
  }

  @Test
  void jarOverwrittenWithTheSameSizeAndTime_getsANewCache() throws Exception {
    threeRuns();
    FileTime time = Files.getLastModifiedTime(launcher);
    Files.write(launcher, Files.readAllBytes(launcher));
    Files.setLastModifiedTime(launcher, time);

    assertThat(threeRuns()).containsExactly("plain", "cached", "cached");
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
    assertThat(threeRuns()).containsExactly("plain", "cached", "cached");
  }

  @ParameterizedTest
  @CsvSource({
    "MEMORY, 384M",
    "JAVA_OPTS, -XX:AOTMode=auto",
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
    assertThat(run()).isEqualTo("cached");
  }

  @ParameterizedTest
  @CsvSource({"store-server, 0", "replistore, 143"})
  void signalDuringTraining_endsBothAtOnce(String name, int status) throws Exception {
    installAs(name);
    Process process = startHanging();
    ProcessHandle trainer = trainer();

    process.toHandle().destroy();

    assertThat(process.getInputStream()).isEmpty();
    assertThat(process.waitFor()).isEqualTo(status);
    assertThat(trainer.isAlive()).isFalse();
    assertThat(run()).isEqualTo("cached");
  }

  @Test
  void anotherRunIsTrainingOrWasKilled_runsWithoutWaiting() throws Exception {
    Process process = startHanging();
    try {
      assertThat(run()).isEqualTo("plain");
    } finally {
      process.destroyForcibly().waitFor();
      trainer().destroyForcibly();
    }
    assertThat(run()).isEqualTo("plain");

    ageFiles();
    assertThat(run()).isEqualTo("cached");
    assertThat(files()).hasSize(1);
  }
}
