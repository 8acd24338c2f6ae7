package io.replistore.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/** Parses flags from a command line or a file. */
abstract class FlagsFixture {
  @TempDir Path directory;

  static Flags flags(String... arguments) {
    return Flags.of(List.of(arguments), Map.of());
  }

  Flags file(String text) throws IOException {
    Path file = directory.resolve("etcd.conf.yml");
    Files.writeString(file, text);
    return Flags.of(List.of("--config-file", file.toString()), Map.of("ETCD_NAME", "ignored"));
  }
}
