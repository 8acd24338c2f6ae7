package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an application logs with the default logging configuration. */
@NeedsProcesses
class ClusterLogTest {
  @Test
  void log_startFailoverAndShutdown_hasOneLinePerEvent() throws IOException {
    List<String> lines;
    do {
      lines = runClusterAndReadLog();
    } while (lines.stream()
        .anyMatch(line -> line.contains("quorum regained"))); // a busy machine may lose quorum

    String bootstrap =
        "WARN io.replistore.raft.internal.control.bootstrap.NodeLauncher - bootstrapping a new, EMPTY";
    assertThat(lines).filteredOn(line -> line.contains(bootstrap)).hasSize(3);
    assertThat(lines)
        .filteredOn(line -> !line.contains(bootstrap))
        .allSatisfy(
            line ->
                assertThat(line)
                    .matches(
                        ".* INFO io\\.replistore\\.raft\\.[\\w.]+ -"
                            + " (store opened|leader elected|store closed) store=\\S+ member=.*"));
    assertThat(lines).filteredOn(line -> line.contains("store opened")).hasSize(3);
    assertThat(lines).filteredOn(line -> line.contains("leader elected")).hasSize(5);
    assertThat(lines).filteredOn(line -> line.contains("store closed")).hasSize(3);
  }

  private static List<String> runClusterAndReadLog() throws IOException {
    // Ignore the JVM's own warnings.
    Process process =
        new ProcessBuilder(ClusterLife.command())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var output = process.inputReader(UTF_8)) {
      return output.lines().toList();
    } finally {
      process.destroyForcibly();
    }
  }
}
