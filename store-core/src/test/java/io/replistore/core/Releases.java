package io.replistore.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The released versions. Tests take them from here, so a release without its records fails. */
public final class Releases {
  private static final String LIST = "build/releases.txt";

  private Releases() {}

  /** All versions, oldest first. */
  public static Stream<String> all() {
    try {
      return Files.readAllLines(list()).stream()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" ")[0]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The version {@code first} and all later ones. */
  public static Stream<String> since(String first) {
    return all().filter(version -> isAtLeast(version, first));
  }

  public static boolean isAtLeast(String version, String minimum) {
    return Version.parse(version).compareTo(Version.parse(minimum)) >= 0;
  }

  /** A file or folder that a release has written, among the test resources. */
  public static URL record(String name) {
    return Objects.requireNonNull(
        Releases.class.getResource("/released/" + name),
        "released/" + name + " is missing; CONTRIBUTING.md states how to create it");
  }

  /** Tests run in their module's directory, and modules are at different depths. */
  private static Path list() {
    Path module = Path.of("").toAbsolutePath();
    return Stream.iterate(module, Objects::nonNull, Path::getParent)
        .map(directory -> directory.resolve(LIST))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no " + LIST + " in or above " + module));
  }
}
