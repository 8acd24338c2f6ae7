package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The packaged {@code store-server}: a launcher script and the jar in one file. */
@DisabledOnOs(OS.WINDOWS)
class ProgramIT {
  private static final Path BUILT = Path.of("target", "store-server").toAbsolutePath();

  @TempDir Path directory;

  private record Result(int status, String output) {}

  private ProcessBuilder program(Path file, String... arguments) {
    ProcessBuilder program = new ProcessBuilder(file.toString()).redirectErrorStream(true);
    program.command().addAll(List.of(arguments));
    program.environment().put("JAVA_HOME", System.getProperty("java.home"));
    program.environment().remove("JAVA_OPTS");
    program.environment().remove("NOTIFY_SOCKET");
    program.environment().put("XDG_CACHE_HOME", directory.resolve("my cache").toString());
    return program;
  }

  private static Result run(ProcessBuilder program) throws IOException, InterruptedException {
    Process process = program.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output);
  }

  @Test
  void start_copiedElsewhereAsEtcd_servesAndExitsOnASignal() throws Exception {
    Path folder = Files.createDirectory(directory.resolve("my programs"));
    Path etcd = Files.copy(BUILT, folder.resolve("etcd"), COPY_ATTRIBUTES);

    try (ServerProcess server = ServerProcess.start(program(etcd), directory, "http")) {
      String endpoints = "--endpoints=127.0.0.1:" + server.clientPort();
      assertThat(run(program(etcd, "ctl", endpoints, "put", "k", "two  words, * and $HOME")))
          .isEqualTo(new Result(0, "OK\n"));
      assertThat(run(program(etcd, "ctl", endpoints, "get", "k")))
          .isEqualTo(new Result(0, "k\ntwo  words, * and $HOME\n"));
      assertThat(server.output()).containsPattern("serving client requests .* version=\\d+\\.\\d+");
      assertThat(server.stop()).isZero();
    }
  }

  /** By default, systemd accepts messages only from the main process. */
  @Test
  @NeedsProcesses
  @EnabledOnOs(OS.LINUX)
  void start_unitOfTypeNotify_theMainProcessReportsReadinessAndShutdown() throws Exception {
    assumeTrue(NotifySocket.isInstalled("perl"));
    ProcessBuilder program = program(BUILT).redirectInput(Path.of("/dev/null").toFile());

    try (NotifySocket socket = NotifySocket.open(directory, program);
        ServerProcess server = ServerProcess.start(program, directory, "http")) {
      await().until(() -> !socket.messages().isEmpty());
      assertThat(server.stop()).isZero();

      await().until(() -> socket.messages().size() == 2);
      assertThat(socket.messages())
          .containsExactly("READY=1 from " + server.pid(), "STOPPING=1 from " + server.pid());
      assertThat(server.output()).doesNotContain("systemd");
    }
  }

  @Test
  @NeedsProcesses
  void start_secondServer_createsACacheThatAllRunsUse() throws Exception {
    Path launcher = Files.createSymbolicLink(directory.resolve("store-server"), BUILT);
    // At the lowest priority, the training would starve beside other tests.
    Path nice = Files.writeString(directory.resolve("nice"), "#!/bin/sh\nshift 2; exec \"$@\"");
    assertThat(nice.toFile().setExecutable(true)).isTrue();
    Result plain = run(program(launcher, "--version"));
    for (int start = 0; start < 2; start++) {
      assertThat(caches()).isEmpty();
      // It fails on the flag, after the launcher has done its work.
      ProcessBuilder failing = program(launcher, "--no-such-flag");
      failing.environment().put("PATH", directory + ":" + System.getenv("PATH"));
      assertThat(run(failing).output()).hasLineCount(1);
      Trainings.awaitEnd(launcher);
    }
    assertThat(caches()).hasSize(1);

    ProcessBuilder verbose = program(launcher);
    verbose.environment().put("JAVA_OPTS", "-verbose:class");
    try (ServerProcess server = ServerProcess.start(verbose, directory, "http")) {
      assertThat(server.stop()).isZero();
      assertThat(server.output()).contains(StoreServer.class.getName() + " source: shared objects");
    }

    // The launcher does not know that this option makes the JVM reject the cache.
    ProcessBuilder rejecting = program(launcher, "--version");
    rejecting.environment().put("JAVA_OPTS", "-XX:-CompactStrings");
    assertThat(run(rejecting)).isEqualTo(plain);
  }

  private List<Path> caches() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".aot")).toList();
    }
  }

  @Test
  void start_cacheCannotBeCreated_runsSilentlyWithoutIt() throws Exception {
    Result usual = run(program(BUILT, "--version"));
    ProcessBuilder program = program(BUILT, "--version");
    program.environment().put("XDG_CACHE_HOME", Files.createFile(directory.resolve("f")) + "/c");

    assertThat(run(program)).isEqualTo(usual);
  }

  @Test
  void start_withUserOptions_theyOverrideTheDefaults() throws Exception {
    ProcessBuilder program = program(BUILT, "--version");
    program.environment().put("JAVA_OPTS", "-XX:MaxInlineLevel=9  -XX:+PrintCommandLineFlags");

    assertThat(run(program).output())
        .contains("-XX:FreqInlineSize=", "-XX:MaxInlineLevel=9", "etcd Version: 3.7");
  }

  @Test
  void start_noJavaHome_takesJavaFromThePath() throws Exception {
    ProcessBuilder program = program(BUILT, "--version");
    program.environment().put("PATH", program.environment().remove("JAVA_HOME") + "/bin");

    assertThat(run(program).output()).contains("etcd Version: 3.7");
  }

  @Test
  void start_noJava_reportsWhatToDo() throws Exception {
    ProcessBuilder program = program(BUILT, "--version");
    program.environment().put("JAVA_HOME", directory.toString());

    Result result = run(program);

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.output()).contains(directory + "/bin/java", "JAVA_HOME");
  }
}
