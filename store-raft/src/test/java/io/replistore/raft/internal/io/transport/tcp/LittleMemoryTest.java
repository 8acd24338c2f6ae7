package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members in a JVM with very little direct memory. */
@NeedsProcesses
class LittleMemoryTest {
  private static final int VALUE_CHARS = 2 << 20;

  @TempDir Path directory;

  private String run(String directMemory, String... arguments) throws Exception {
    Path output = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MaxDirectMemorySize=" + directMemory,
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.command().addAll(List.of(arguments));
    Process process = builder.start();
    try {
      assertThat(process.waitFor()).as(() -> read(output)).isZero();
      return read(output);
    } finally {
      process.destroyForcibly();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Test
  void call_valueIsLargerThanDirectMemory_getsAResponse() throws Exception {
    assertThat(run("1m", "plain", "tls")).contains("plain: whole").contains("tls: whole");
  }

  /** Too little to send anything. */
  @Test
  void call_noMemoryToSend_failsImmediatelyAndIsReported() throws Exception {
    assertThat(run("16k", "plain"))
        .contains("plain: this member is out of memory")
        .contains("refused: connection rejected from=127.0.0.1 times=1 reason=this member is out");
  }

  /** Sends a large value to another member and back, and prints the outcome. */
  static final class Program {
    private Program() {}

    public static void main(String[] kinds) {
      for (String kind : kinds) {
        try (TcpEnds ends = new TcpEnds()) {
          System.out.println(kind + ": " + call(ends, kind));
          ends.rejections.forEach(line -> System.out.println("refused: " + line));
        }
      }
    }

    private static String call(TcpEnds ends, String kind) {
      Optional<TlsConfig> tls =
          kind.equals("tls")
              ? Optional.of(TestCertificates.config("member", "ca"))
              : Optional.empty();
      TcpLimits limits = TcpLimits.withFrames(2 * VALUE_CHARS);
      String address = "localhost:" + TcpEnds.freePort();
      ends.open("a", address, tls, limits);
      Peers caller = ends.open("b", "localhost:" + TcpEnds.freePort(), tls, limits);
      String value = "x".repeat(VALUE_CHARS);
      String response = TcpEnds.call(caller, address, value);
      return response.equals(value)
          ? "whole"
          : response.substring(0, Math.min(100, response.length()));
    }
  }
}
