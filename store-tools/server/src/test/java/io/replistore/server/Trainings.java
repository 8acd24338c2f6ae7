package io.replistore.server;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;

/** The detached processes in which a launcher creates its AOT cache. */
final class Trainings {
  private Trainings() {}

  /** Waits until no process runs {@code launcher}, which must be a copy of the calling test's. */
  static void awaitEnd(Path launcher) {
    await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofMinutes(3))
        .until(() ->
            ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .noneMatch(line -> line.contains(launcher.toString())));
  }
}
