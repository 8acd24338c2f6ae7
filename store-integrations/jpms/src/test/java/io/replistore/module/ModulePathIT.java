package io.replistore.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An application with one {@code requires}, compiled and started on the module path. */
class ModulePathIT {
  private static final String ONE_PLATFORM = "-linux64.jar";

  private static final String MODULE = "module app { requires io.replistore; }";

  private static final String PROGRAM =
      """
      package app;

      import io.replistore.api.ReplicatedStore;
      import io.replistore.raft.testing.TestCluster;

      class Main {
        public static void main(String[] args) {
          try (TestCluster cluster = TestCluster.open(o -> o.directory(java.nio.file.Path.of(args[0])))) {
            ReplicatedStore store = cluster.leader().store();
            store.kv().put("a", "1");
            System.out.println(store.kv().get("a").utf8() + " from " + Main.class.getModule());
          }
        }
      }
      """;

  @Test
  void application_withOneRequires_runs(@TempDir Path directory) throws Exception {
    compileAndRun(directory, modulePath(path -> !path.endsWith(ONE_PLATFORM)));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void application_withNativeLibrariesOfOnePlatform_runs(@TempDir Path directory) throws Exception {
    compileAndRun(
        directory, modulePath(path -> !path.contains("rocksdb") || path.endsWith(ONE_PLATFORM)));
  }

  private static void compileAndRun(Path directory, String modulePath) throws Exception {
    Path source = Files.createDirectories(directory.resolve("source/app"));
    Path module = Files.writeString(source.resolveSibling("module-info.java"), MODULE);
    Path program = Files.writeString(source.resolve("Main.java"), PROGRAM);
    String classes = directory.resolve("classes").toString();

    run("javac", "-p", modulePath, "-d", classes, module.toString(), program.toString());
    String printed =
        run(
            "java",
            "-p",
            modulePath + File.pathSeparator + classes,
            "-m",
            "app/app.Main",
            directory.resolve("data").toString());

    assertThat(printed).contains("1 from module app");
  }

  /** The jars on this test's class path, except for test libraries. */
  private static String modulePath(Predicate<String> chosen) {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(path -> path.endsWith(".jar") && !path.contains("testkit"))
        .filter(path -> path.matches(".*(store-|caffeine|slf4j|rocksdb)[^/\\\\]*"))
        .filter(chosen)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String run(String tool, String... arguments)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder()
            .command(
                Stream.concat(
                        Stream.of(Path.of(System.getProperty("java.home"), "bin", tool).toString()),
                        Arrays.stream(arguments))
                    .toList())
            .redirectErrorStream(true)
            .start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(printed).isZero();
    return printed;
  }
}
