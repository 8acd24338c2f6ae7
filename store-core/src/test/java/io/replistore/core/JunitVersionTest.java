package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Guava's testlib puts JUnit 4 on this module's class path, but no engine would run its tests. */
class JunitVersionTest {
  private static final Pattern JUNIT_4 = Pattern.compile("org\\.junit\\.[A-Z]|extends\\s+TestCase");

  @Test
  void noTest_usesJunit4() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(JUNIT_4.matcher(Files.readString(file)).find())
            .as("%s uses JUnit 4", file)
            .isFalse();
      }
    }
  }
}
