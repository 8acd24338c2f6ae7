package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log level of {@code store-server}. */
class LogLevelTest {
  @TempDir Path directory;

  @Test
  void error_suppressesLowerLevels() throws Exception {
    String[] flags = {"--log-level=ERROR", "--max-wals=5", "--initial-cluster-state=none"};
    try (ServerProcess server = ServerProcess.start(directory, "http", flags)) {
      assertThat(server.output())
          .contains("--initial-cluster-state must be")
          .doesNotContain("--max-wals");
    }
  }

  @Test
  void unknownLevel_isRejected() {
    Flags flags = Flags.of(List.of("--log-level=loud"), Map.of());
    assertThatThrownBy(() -> LogLevel.set(flags))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("\"loud\"");
  }
}
