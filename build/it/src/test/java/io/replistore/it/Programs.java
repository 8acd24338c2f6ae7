package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The projects that Maven has compiled outside of the build, and how to run them. */
final class Programs {
  private static final Duration RUN_MAX = Duration.ofMinutes(5);

  private Programs() {}

  static Path directory(String project) {
    return Path.of(System.getProperty("it.projects"), project);
  }

  /** Paths of the jars that Maven has put on the class path of the project. */
  static List<Path> jars(String project) throws IOException {
    return jars(project, "target/classpath");
  }

  /** The paths in a class path file that the build of the project has written. */
  static List<Path> jars(String project, String file) throws IOException {
    String classPath = Files.readString(directory(project).resolve(file)).strip();
    return Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
  }

  /**
   * Runs a JVM on the class path of the project, and returns its output. It must exit by itself
   * with status 0.
   */
  static String run(String project, String... arguments) throws IOException, InterruptedException {
    List<String> classPath = new ArrayList<>();
    classPath.add(directory(project).resolve("target/classes").toString());
    jars(project).forEach(jar -> classPath.add(jar.toString()));
    List<String> command = Jdk.java("-Xmx512m", "-XX:TieredStopAtLevel=1");
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    command.addAll(List.of(arguments));
    return run(command, Path.of("").toAbsolutePath(), Map.of());
  }

  /** Runs any command, with the environment of this process plus {@code more}. */
  static String run(List<String> command, Path directory, Map<String, String> more)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("program", ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(more);
    Process process = builder.start();
    try {
      boolean ended = process.waitFor(RUN_MAX.toMillis(), TimeUnit.MILLISECONDS);
      String printed = Files.readString(output);
      assertThat(ended).as("has exited; output:%n%s", printed).isTrue();
      assertThat(process.exitValue()).as("exit code; output:%n%s", printed).isZero();
      return printed;
    } finally {
      process.destroyForcibly();
      Files.delete(output);
    }
  }
}
