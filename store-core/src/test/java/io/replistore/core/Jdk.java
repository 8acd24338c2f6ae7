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
 * @param context where it is
 * @param major its version
 * @param options those for its java command
 */
public record Jdk(Path context, int major, List<String> options) {
  private static final Path WHERE_LINUX_KEEPS_THEM = Path.of("/usr/lib/jvm");

  /** The one of the build. */
  public static Jdk ofTheBuild() {
    return of(Path.of(System.getProperty("java.home")), Runtime.version().feature());
  }

  /** One of this version, if there is one: named by JAVA_HOME_{major}, or installed. */
  public static Optional<Jdk> find(int major) throws IOException {
    String named = System.getenv("JAVA_HOME_" + major);
    if (named != null && isVersion(Path.of(named), major)) {
      return Optional.of(of(Path.of(named), major));
    }
    if (Files.isDirectory(WHERE_LINUX_KEEPS_THEM)) {
      try (DirectoryStream<Path> homes =
          Files.newDirectoryStream(WHERE_LINUX_KEEPS_THEM, "*" + major + "*")) {
        for (Path context : homes) {
          if (isVersion(context, major)) {
            return Optional.of(of(context, major));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isVersion(Path context, int major) throws IOException {
    Path release = context.resolve("release");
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

  private static Jdk of(Path context, int major) {
    boolean warnsOfNativeCode = major >= 22;
    return new Jdk(
        context,
        major,
        warnsOfNativeCode ? List.of("--enable-native-access=ALL-UNNAMED") : List.of());
  }

  /** The same, with a package of the JDK open to reflection. */
  public Jdk opening(String packageName) {
    List<String> more = new ArrayList<>(options);
    more.add("--add-opens=" + packageName + "=ALL-UNNAMED");
    return new Jdk(context, major, List.copyOf(more));
  }

  /** The command that starts a JVM. */
  public List<String> java() {
    List<String> command = new ArrayList<>(options);
    command.add(0, context.resolve("bin/java").toString());
    return command;
  }
}
