package io.replistore.raft.internal.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every patch to jraft states its reason, names a test that exists, and is in the manual. */
class PatchesTest {
  private static final Path PAGE = Path.of("../docs/internals/jraft-patches.md");

  static List<Path> patches() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("kernel/src/patches"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("patches")
  void patch_hasAReasonAndATest(Path patch) throws IOException {
    List<String> lines = Files.readAllLines(patch);
    List<String> tests = lines.stream().filter(line -> line.startsWith("test ")).toList();

    assertThat(lines.get(0)).as("the reason").startsWith("# ");
    assertThat(tests).isNotEmpty();
    for (String test : tests) {
      String[] words = test.split("[ #]", -1);
      assertThat(source(words[1])).content().contains("void " + words[2] + "(");
    }
  }

  @ParameterizedTest
  @MethodSource("patches")
  void patch_isListedInTheManual(Path patch) {
    assertThat(PAGE).content().contains(patch.getFileName().toString().replace(".edits", "`"));
  }

  private static Path source(String className) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      return files
          .filter(file -> file.endsWith(className + ".java"))
          .findFirst()
          .orElseThrow(() -> new AssertionError("there is no test class " + className));
    }
  }
}
