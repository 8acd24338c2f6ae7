package io.replistore.gateway.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rows of the memory budget fit the heap when they are all full at the same time. With little
 * CPU, its loads starve each other before every row is full.
 */
@Tag("stress")
class FullBudgetsTest {
  @TempDir private Path directory;

  @Test
  void allBudgetsAtOnce_inASmallHeap_rejectRequestsButNeverRunOutOfMemory() throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx160m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC"));
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(FullBudgetsProcess.class.getName(), directory.toString()));
    LoopbackPorts.free(3).forEach(port -> command.add("127.0.0.1:" + port));
    Path log = directory.resolve("output");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean hasEnded = process.waitFor(6, TimeUnit.MINUTES);

      assertThat(Files.readString(log))
          .contains(Stream.of(Row.values()).map(row -> FullBudgetsProcess.FULL + row).toList())
          .contains(FullBudgetsProcess.SURVIVED);
      assertThat(hasEnded).isTrue();
      assertThat(process.exitValue()).isZero();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
