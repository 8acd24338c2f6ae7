package io.replistore.simulator.worker;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The command that repeats one seed, to be run in the root directory of the project. */
final class RepeatCommand {
  private RepeatCommand() {}

  static String of(Campaign.Test test, long seed) {
    String type = test.type().getName();
    if (System.getProperty("org.gradle.test.worker") != null) {
      return "REPLISTORE_SEED=%s ./gradlew cleanTest test -i --tests '%s.%s'"
          .formatted(seed, type, test.method());
    }
    return "%s test -Dtest='%s#%s' -Dsurefire.failIfNoSpecifiedTests=false -Dreplistore.seed=%s"
        .formatted(maven(), type.substring(type.lastIndexOf('.') + 1), test.method(), seed);
  }

  /** Maven runs tests in the directory of their module. */
  private static String maven() {
    Path module = Path.of("").toAbsolutePath();
    for (Path root = module; root != null; root = root.getParent()) {
      if (Files.exists(root.resolve("mvnw"))) {
        String path = root.relativize(module).toString().replace(File.separatorChar, '/');
        return path.isEmpty() ? "./mvnw" : "./mvnw -pl '" + path + "' -am";
      }
    }
    return "mvn";
  }
}
