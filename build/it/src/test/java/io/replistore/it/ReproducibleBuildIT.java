package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  private static final Map<String, String> OTHER_ENVIRONMENT =
      Map.of(
          "TZ", "Pacific/Auckland",
          "LC_ALL", "tr_TR.UTF-8",
          "MAVEN_OPTS", "-Duser.language=tr -Duser.country=TR");

  @TempDir Path elsewhere;

  @Test
  void package_inAnotherDirectory_givesTheSameBytes() throws Exception {
    Checkout.copyTo(elsewhere)
        .maven(OTHER_ENVIRONMENT, "-DskipTests", "-pl", String.join(",", MODULES), "package");
    for (String module : MODULES) {
      Map<String, Path> first = published(Checkout.ORIGINAL.resolve(module));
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
      boolean isJar = name.endsWith(".jar") && !isGeneratedJavadoc(name);
      if (isJar || name.equals("flattened-pom.xml")) {
        files.put(module.getFileName() + "/" + name, file);
      }
    }
    return files;
  }

  /** Only a build with the static checks has these. */
  private static boolean isGeneratedJavadoc(String name) {
    return name.endsWith("-javadoc.jar") && !name.contains("-kernel-");
  }
}
