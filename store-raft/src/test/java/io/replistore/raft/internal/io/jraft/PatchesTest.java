package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every patch to jraft states its reason and names a test, and the manual lists all changes. */
class PatchesTest {
  private static final Path MODULE = Path.of("../build/shaded-raft");
  private static final Path PAGE = Path.of("../docs/internals/jraft-patches.md");

  static List<Path> patches() throws IOException {
    try (Stream<Path> files = Files.list(MODULE.resolve("src/patches"))) {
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

  /** Otherwise the jar would mix the original's nested classes with the patched ones. */
  @ParameterizedTest
  @MethodSource("patches")
  void patchedClass_isExcludedFromTheOriginalJarAndNamedInTheNotice(Path patch) throws IOException {
    for (String line : Files.readAllLines(patch)) {
      if (line.startsWith("class ")) {
        String name = line.substring("class ".length());
        assertThat(MODULE.resolve("pom.xml"))
            .content()
            .containsPattern("<exclude>" + name.replace('.', '/') + "\\$?\\*<");
        assertThat(MODULE.resolveSibling("bundling/notices.txt"))
            .content()
            .containsPattern("\\b" + name.substring(name.lastIndexOf('.') + 1) + "\\b");
      }
    }
  }

  @Test
  void replacedClasses_areListedInTheManual() throws IOException {
    try (Stream<Path> files = Files.walk(MODULE.resolve("src/main/java"))) {
      assertThat(files.filter(Files::isRegularFile).map(file -> file.getFileName().toString()))
          .isNotEmpty()
          .allSatisfy(
              name -> assertThat(PAGE).content().contains("`" + name.replace(".java", "`")));
    }
  }

  private static Path source(String className) throws IOException {
    try (Stream<Path> own = Files.walk(Path.of("src/test/java"));
        Stream<Path> simulated = Files.walk(Path.of("../store-integrations/simulator/src/test"))) {
      return Stream.concat(own, simulated)
          .filter(file -> file.endsWith(className + ".java"))
          .findFirst()
          .orElseThrow(() -> new AssertionError("there is no test class " + className));
    }
  }
}
