package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every rule that a test names, such as S7_14 or D9, exists in docs/reference/semantics.md. */
class SemanticsTest {
  private static final Path ROOT = Path.of("..");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (D?\\d+(?:\\.\\d+)?) \\|");
  private static final Pattern REFERENCE =
      Pattern.compile("(?<![A-Za-z0-9])(?:S(\\d+_\\d+)|(D\\d+))(?![A-Za-z0-9])");

  @Test
  void ruleNumbersInTests_existInTheDocumentation() throws IOException {
    Set<String> used = new TreeSet<>();
    for (Path test : tests()) {
      used.addAll(references(Files.readString(test)));
    }

    assertThat(used).hasSizeGreaterThan(50);
    assertThat(rows(Files.readString(ROOT.resolve("docs/reference/semantics.md"))))
        .containsAll(used);
  }

  private static Set<Path> tests() throws IOException {
    Set<Path> tests = new TreeSet<>();
    for (String module : List.of("store-core", "store-raft")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
        files.filter(file -> file.toString().endsWith(".java")).forEach(tests::add);
      }
    }
    return tests;
  }

  private static Set<String> rows(String page) {
    return ROW.matcher(page).results().map(row -> row.group(1)).collect(Collectors.toSet());
  }

  private static Set<String> references(String source) {
    return REFERENCE
        .matcher(source)
        .results()
        .map(each -> each.group(1) == null ? each.group(2) : each.group(1).replace('_', '.'))
        .collect(Collectors.toSet());
  }
}
