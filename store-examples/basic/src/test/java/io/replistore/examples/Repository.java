package io.replistore.examples;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the repository, for the tests that compare the manual with the code. */
final class Repository {
  static final Path ROOT = Path.of("../..");
  private static final Set<String> SKIPPED_DIRECTORIES = Set.of("target", "node_modules");
  static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```$");
  static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");

  private Repository() {}

  /** The pages for users. Internals and the changelog may name what is hidden or gone. */
  static List<Path> manual() throws IOException {
    return filesEndingWith(".md").stream()
        .filter(
            page -> page.startsWith(ROOT.resolve("docs")) || page.equals(ROOT.resolve("README.md")))
        .filter(page -> !page.startsWith(ROOT.resolve("docs/internals")))
        .toList();
  }

  /** The Java files of all modules in one source set, "main" or "test". */
  static List<Path> sources(String set) throws IOException {
    return filesEndingWith(".java").stream()
        .filter(file -> file.toString().replace('\\', '/').contains("/src/" + set + "/java/"))
        .toList();
  }

  /** The first group of each match. */
  static Stream<String> captures(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  static String prose(String markdown) {
    return CODE_BLOCK.matcher(markdown).replaceAll("");
  }

  /** Never enters build output, which modules that are built in parallel change meanwhile. */
  static List<Path> filesEndingWith(String suffix) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes unused) {
            return isSkipped(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes unused) {
            if (file.toString().endsWith(suffix)) {
              found.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return found.stream().sorted().toList();
  }

  /** Hidden directories belong to tools, such as Git or a Maven cache inside the checkout. */
  private static boolean isSkipped(Path directory) {
    String name = directory.getFileName().toString();
    boolean isHidden = name.startsWith(".") && !directory.equals(ROOT);
    return isHidden || SKIPPED_DIRECTORIES.contains(name);
  }
}
