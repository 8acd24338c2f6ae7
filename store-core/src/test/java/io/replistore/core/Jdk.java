package io.replistore.core;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * A JDK to run programs on.
 *
 * @param home its home directory
 * @param major its major version
 * @param options the options for its java command
 */
public record Jdk(Path home, int major, List<String> options) {
  private static final Path LINUX_JDK_DIRECTORY = Path.of("/usr/lib/jvm");

  /** The JDK that runs the build. */
  public static Jdk ofTheBuild() {
    return of(Path.of(System.getProperty("java.home")), Runtime.version().feature());
  }

  /** A JDK of this version, from JAVA_HOME_{major} or the installed JDKs, if there is one. */
  public static Optional<Jdk> find(int major) throws IOException {
    String named = System.getenv("JAVA_HOME_" + major);
    if (named != null && isVersion(Path.of(named), major)) {
      return Optional.of(of(Path.of(named), major));
    }
    if (Files.isDirectory(LINUX_JDK_DIRECTORY)) {
      try (DirectoryStream<Path> homes =
          Files.newDirectoryStream(LINUX_JDK_DIRECTORY, "*" + major + "*")) {
        for (Path home : homes) {
          if (isVersion(home, major)) {
            return Optional.of(of(home, major));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isVersion(Path home, int major) throws IOException {
    Path release = home.resolve("release");
    if (!Files.exists(release)) {
      return false;
    }
    Properties properties = new Properties();
    try (var in = Files.newBufferedReader(release)) {
      properties.load(in);
    }
    String version = properties.getProperty("JAVA_VERSION", "").replace("\"", "");
    return version.matches(major + "([.+-].*)?");
  }

  private static Jdk of(Path home, int major) {
    boolean warnsOfNativeCode = major >= 22;
    return new Jdk(
        home, major, warnsOfNativeCode ? List.of("--enable-native-access=ALL-UNNAMED") : List.of());
  }

  /** A copy that opens a JDK package to reflection. */
  public Jdk opening(String packageName) {
    List<String> more = new ArrayList<>(options);
    more.add("--add-opens=" + packageName + "=ALL-UNNAMED");
    return new Jdk(home, major, List.copyOf(more));
  }

  /** The command that starts a JVM. */
  public List<String> java() {
    List<String> command = new ArrayList<>(options);
    command.add(0, home.resolve("bin/java").toString());
    return command;
  }
}
