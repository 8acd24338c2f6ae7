package io.replistore.core;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs programs on the JDK of the build. */
public final class Jdk {
  private Jdk() {}

  /** The command that starts a JVM with these arguments; the caller may add more. */
  public static List<String> java(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(List.of(arguments));
    return command;
  }
}
