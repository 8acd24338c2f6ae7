package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an application logs with the default logging configuration. */
@NeedsProcesses
class ClusterLogTest {
  @Test
  void log_startFailoverAndShutdown_hasOneLinePerEvent() throws IOException {
    List<String> lines;
    do {
      lines = logOf(ClusterLife.class);
    } while (lines.stream()
        .anyMatch(line -> line.contains("quorum regained"))); // a busy machine may lose quorum

    String bootstrap =
        "INFO io.replistore.raft.internal.control.bootstrap.NodeLauncher - bootstrapping a new cluster";
    assertThat(lines).filteredOn(line -> line.contains(bootstrap)).hasSize(3);
    assertThat(lines)
        .filteredOn(line -> !line.contains(bootstrap))
        .allSatisfy(line ->
            assertThat(line)
                .matches(
                    ".* INFO io\\.replistore\\.raft\\.[\\w.]+ -"
                        + " (store opened|leader elected|store closed) store=\\S+ member=.*"));
    assertThat(lines).filteredOn(line -> line.contains("store opened")).hasSize(3);
    assertThat(lines).filteredOn(line -> line.contains("leader elected")).hasSize(5);
    assertThat(lines).filteredOn(line -> line.contains("store closed")).hasSize(3);
  }

  @Test
  void log_newTestClusters_hasNoWarning(@TempDir Path directory) throws IOException {
    List<String> lines = logOf(ClusterStarts.New.class, directory.toString());

    assertThat(lines).filteredOn(line -> !line.contains("] INFO ")).isEmpty();
    assertThat(lines).filteredOn(line -> line.contains("store opened")).hasSize(3 + 1 + 5 + 3 + 3);
  }

  @Test
  void log_bootstrapAfterLostDisks_warns() throws IOException {
    assertThat(logOf(ClusterStarts.WithoutDisks.class))
        .filteredOn(line -> line.contains("] WARN "))
        .anyMatch(line -> line.contains("bootstrapping a cluster of one member"))
        .anyMatch(line -> line.contains("bootstrapping a new, EMPTY cluster"));
  }

  private static List<String> logOf(Class<?> main, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(List.of(arguments));
    // Ignore the JVM's own warnings.
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (var output = process.inputReader(UTF_8)) {
      return output.lines().toList();
    } finally {
      process.destroyForcibly();
    }
  }
}
