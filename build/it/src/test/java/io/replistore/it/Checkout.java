package io.replistore.it;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A copy of this project's sources, which a test can change and build. */
record Checkout(Path root) {
  static final Path ORIGINAL = Path.of(System.getProperty("it.root"));
  private static final Set<String> NOT_SOURCES = Set.of(".git", "target");

  static Checkout copyTo(Path to) throws IOException {
    Files.walkFileTree(
        ORIGINAL,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes ignored)
              throws IOException {
            if (NOT_SOURCES.contains(directory.getFileName().toString())) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectories(to.resolve(ORIGINAL.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes ignored)
              throws IOException {
            if (!file.getFileName().toString().equals(".git")) {
              Files.copy(file, to.resolve(ORIGINAL.relativize(file)));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return new Checkout(to);
  }

  /** Runs a build that must succeed, and returns its output. */
  String maven(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("it.maven"), "bin", "mvn").toString());
    command.add("-B");
    command.add("-Dmaven.repo.local=" + System.getProperty("it.local.repository"));
    command.addAll(List.of(arguments));
    return Programs.run(command, root, environment);
  }
}
