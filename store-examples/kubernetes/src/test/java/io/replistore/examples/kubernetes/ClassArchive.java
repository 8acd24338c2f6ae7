package io.replistore.examples.kubernetes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts JVMs that share a class-data archive, because loading classes takes most of a pod's CPU
 * time. The first JVM lists the classes for it.
 */
final class ClassArchive {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private final Path directory;
  private final Path loaded;
  private final Path archive;
  private boolean isListing;

  ClassArchive(Path directory) {
    this.directory = directory;
    loaded = directory.resolve("loaded");
    archive = directory.resolve("archive");
  }

  /** A JVM with the class path of this one. */
  ProcessBuilder java(String... arguments) {
    ProcessBuilder java = new ProcessBuilder(JAVA, "-cp", join(classPath()));
    if (Files.exists(archive)) {
      java.command().add("-XX:SharedArchiveFile=" + archive);
    } else if (!isListing) {
      java.command().add("-XX:DumpLoadedClassList=" + loaded);
      isListing = true;
    }
    java.command().addAll(List.of(arguments));
    return java;
  }

  /** Archives the classes that the first JVM has loaded so far. */
  void buildOnce() throws IOException, InterruptedException {
    if (Files.exists(archive)) {
      return;
    }
    // That JVM still runs, so its last line may be incomplete.
    List<String> lines = Files.readAllLines(loaded);
    Path classes = Files.write(directory.resolve("classes"), lines.subList(0, lines.size() - 1));
    Path log = directory.resolve("log");
    Process dump =
        new ProcessBuilder(
                JAVA,
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classes,
                "-XX:SharedArchiveFile=" + archive,
                "-cp",
                join(classPath().filter(File::isFile)))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    int status = dump.waitFor();
    assertThat(status).as(Files.readString(log)).isZero();
  }

  /** An archive covers only jars, and they must be first. */
  private static Stream<File> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(File::new)
        .sorted(Comparator.comparing(entry -> !entry.isFile()));
  }

  private static String join(Stream<File> entries) {
    return entries.map(File::getPath).collect(joining(File.pathSeparator));
  }
}
