package io.replistore.core.internal.recipes.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigReader;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What is logged when a view without listeners ends. */
@NeedsProcesses
class EndedViewLogTest {
  @Test
  void configuration_outgrowsItsLimit_isLoggedOnce() throws IOException {
    Process process = start();
    try (var output = process.inputReader(UTF_8)) {
      assertThat(output.lines().filter(line -> line.contains(" WARN ")))
          .singleElement()
          .asString()
          .contains("a live view has ended", "range=[/c/, /c0)", "is over 16777216");
    } finally {
      process.destroyForcibly();
    }
  }

  private static Process start() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            Application.class.getName())
        .redirectErrorStream(true)
        .start();
  }

  /** The child process. */
  static final class Application {
    private static final ConfigReader<String> READER = values -> values.text("mode", "fast");

    private Application() {}

    public static void main(String[] args) {
      try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
        store.coordination().config("/c/", READER);
        store.coordination().config("/d/", READER); // ends with the store
        for (int i = 0; i <= 16; i++) {
          store.kv().put("/c/" + i, "v".repeat(1 << 20));
        }
      }
    }
  }
}
