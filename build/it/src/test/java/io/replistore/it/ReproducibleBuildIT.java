package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two builds in different directories, time zones and locales produce identical bytes. Runs in the
 * profile {@code reproducible}. The JDK must be the same, and so must the umask, because archives
 * contain file modes and no plugin normalizes them.
 */
@Tag("reproducible")
class ReproducibleBuildIT {
  private static final List<String> MODULES =
      List.of("store-api", "store-core", "build/shaded-raft", "store-raft", "build/bom");
  private static final Set<String> NOT_SOURCES = Set.of(".git", "target");

  private static final Map<String, String> OTHER_ENVIRONMENT =
      Map.of(
          "TZ", "Pacific/Auckland",
          "LC_ALL", "tr_TR.UTF-8",
          "MAVEN_OPTS", "-Duser.language=tr -Duser.country=TR");

  @TempDir Path elsewhere;

  @Test
  void package_inAnotherDirectory_givesTheSameBytes() throws Exception {
    Path root = Path.of(System.getProperty("it.root"));
    copySources(root, elsewhere);
    Programs.run(
        List.of(
            Path.of(System.getProperty("it.maven"), "bin", "mvn").toString(),
            "-B",
            "-Dmaven.repo.local=" + System.getProperty("it.local.repository"),
            "-DskipTests",
            "-pl",
            String.join(",", MODULES),
            "package"),
        elsewhere,
        OTHER_ENVIRONMENT);
    for (String module : MODULES) {
      Map<String, Path> first = published(root.resolve(module));
      Map<String, Path> second = published(elsewhere.resolve(module));
      assertThat(second.keySet()).as(module).isNotEmpty().isEqualTo(first.keySet());
      for (String name : first.keySet()) {
        assertThat(Files.mismatch(first.get(name), second.get(name)))
            .as("first difference of two builds of %s", name)
            .isEqualTo(-1);
        System.out.println("the same in two builds: " + name);
      }
    }
  }

  private static Map<String, Path> published(Path module) throws IOException {
    Map<String, Path> files = new TreeMap<>();
    List<Path> all = new ArrayList<>();
    try (Stream<Path> target = Files.list(module.resolve("target"))) {
      target.forEach(all::add);
    }
    for (Path file : all) {
      String name = file.getFileName().toString();
      boolean isJar = name.endsWith(".jar") && !name.startsWith("original-");
      if (isJar || name.equals("flattened-pom.xml")) {
        files.put(module.getFileName() + "/" + name, file);
      }
    }
    return files;
  }

  private static void copySources(Path from, Path to) throws IOException {
    Files.walkFileTree(
        from,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes ignored)
              throws IOException {
            if (NOT_SOURCES.contains(directory.getFileName().toString())) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectories(to.resolve(from.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes ignored)
              throws IOException {
            if (!file.getFileName().toString().equals(".git")) {
              Files.copy(file, to.resolve(from.relativize(file)));
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
