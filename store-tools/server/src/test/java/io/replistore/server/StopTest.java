package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How {@code store-server} exits. */
@NeedsProcesses
class StopTest {
  @TempDir Path directory;

  @Test
  @DisabledOnOs(OS.WINDOWS) // On Windows a process is killed, not signaled.
  void stoppedByASignal_exitsWithStatusZero() throws Exception {
    try (ServerProcess server = ServerProcess.start(directory, "http")) {
      assertThat(server.stop()).as(server.output()).isZero();
    }
  }
}
