package io.replistore.examples;

import static io.replistore.examples.Repository.CODE_BLOCK;
import static io.replistore.examples.Repository.ROOT;
import static io.replistore.examples.Repository.filesEndingWith;
import static io.replistore.examples.Repository.prose;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks every Markdown file of the repository: each Java snippet appears verbatim in a source
 * file, so it compiles, and each relative link resolves, including its anchor.
 */
class DocumentationTest {
  private static final Pattern LOCAL_LINK =
      Pattern.compile("]\\((?!https?:|mailto:)([^)#]*)(?:#([^)]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  private static final List<String> SOURCES = new ArrayList<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (Path file : filesEndingWith(".java")) {
      SOURCES.add(withoutIndentation(Files.readString(file)));
    }
  }

  static List<Path> pages() throws IOException {
    return filesEndingWith(".md");
  }

  @Test
  void pages_includeSubfoldersAndModules() throws IOException {
    assertThat(pages())
        .contains(ROOT.resolve("README.md"), ROOT.resolve("build/shaded-raft/README.md"));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void javaBlocks_appearInASourceFile(Path page) throws IOException {
    assertThat(javaBlocks(Files.readString(page)))
        .filteredOn(block -> SOURCES.stream().noneMatch(source -> source.contains(block)))
        .as("snippets of %s that are in no source file", page)
        .isEmpty();
  }

  @Test
  void javaBlocks_ignoreIndentationAndOtherLanguages() {
    String page = "```sh\nls\n```\n1. a\n   ```java\n   int i =\n       1;\n   ```\n";
    assertThat(javaBlocks(page)).containsExactly("int i =\n1;\n");
  }

  @ParameterizedTest
  @MethodSource("pages")
  void localLinks_resolve(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (MatchResult link : LOCAL_LINK.matcher(prose(Files.readString(page))).results().toList()) {
      Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
      String anchor = link.group(2);
      if (!Files.exists(target)
          || (anchor != null && !anchors(Files.readString(target)).contains(anchor))) {
        broken.add(link.group().substring(1));
      }
    }
    assertThat(broken).as("broken links in %s", page).isEmpty();
  }

  @Test
  void anchors_ignoreCommentsInCodeBlocks() {
    assertThat(anchors("## Watch `from()`\n```sh\n# list\n```\n")).containsExactly("watch-from");
  }

  /** The anchors that GitHub generates for headings. */
  private static List<String> anchors(String markdown) {
    return HEADING
        .matcher(prose(markdown))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(text -> text.replaceAll("[^a-z0-9 _-]", "").replace(' ', '-'))
        .toList();
  }

  private static List<String> javaBlocks(String markdown) {
    return CODE_BLOCK
        .matcher(markdown)
        .results()
        .filter(block -> block.group(1).equals("java"))
        .map(block -> withoutIndentation(block.group(2)))
        .toList();
  }

  private static String withoutIndentation(String text) {
    return text.lines().map(line -> line.strip() + "\n").collect(Collectors.joining());
  }
}
