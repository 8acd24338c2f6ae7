package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The process exits after any fatal error. */
class ShutdownTest {
  @TempDir Path directory;

  private Process start(String fault) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            EndingProgram.class.getName(),
            fault)
        .redirectErrorStream(true)
        .redirectOutput(output().toFile())
        .start();
  }

  private Path output() {
    return directory.resolve("output");
  }

  @Test
  void threadRunsOutOfMemory_exitsAndReportsTheCause() throws Exception {
    assertThat(start("thread-without-memory").waitFor()).isEqualTo(1);
    assertThat(output()).content().contains("error: out of memory; increase the heap (-Xmx)");
  }

  @Test
  void memberHasStopped_exitsAndReportsTheCause() throws Exception {
    assertThat(start("member-without-memory").waitFor()).isEqualTo(1);
    assertThat(output()).content().contains("error: this member has stopped: a change: not enough");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS) // On Windows a process is killed, not signaled.
  void closeHangs_exitsAfterASignal() throws Exception {
    Process process = start("does-not-close");
    await().until(() -> Files.readString(output()).contains("ready"));
    process.destroy();
    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(output()).content().contains("error: graceful shutdown timed out");
  }
}
