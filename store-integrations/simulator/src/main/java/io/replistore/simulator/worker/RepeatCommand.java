package io.replistore.simulator.worker;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The command that repeats one seed, to be run in the root directory of the project. */
final class RepeatCommand {
  private RepeatCommand() {}

  static String of(Campaign.Test test, long seed, FaultSelection faults) {
    String type = test.type().getName();
    boolean hasAll = faults.equals(FaultSelection.ALL);
    if (System.getProperty("org.gradle.test.worker") != null) {
      return (hasAll ? "" : "REPLISTORE_FAULTS=" + faults.text() + " ")
          + "REPLISTORE_SEED=%s ./gradlew cleanTest test -i --tests '%s.%s'"
              .formatted(seed, type, test.method());
    }
    return "%s test -Dtest='%s#%s' -Dsurefire.failIfNoSpecifiedTests=false -Dreplistore.seed=%s"
            .formatted(maven(), type.substring(type.lastIndexOf('.') + 1), test.method(), seed)
        + (hasAll ? "" : " -D" + FaultSelection.PROPERTY + "=" + faults.text());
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
