package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs Prometheus's {@code promtool}; skips the test if it is not on the PATH. */
final class Promtool {
  private Promtool() {}

  /** Asserts that {@code promtool VERB rules} accepts the input, as JSON, which is also YAML. */
  static void assertAccepts(String verb, Object input, Path directory) throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(entry -> new File(entry, "promtool").canExecute()),
        "promtool is not installed");
    Path file = directory.resolve("input.yml");
    Path output = directory.resolve("output.txt");
    new ObjectMapper().writeValue(file.toFile(), input);
    Process process =
        new ProcessBuilder("promtool", verb, "rules", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
