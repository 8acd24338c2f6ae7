package io.replistore.core;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Adds the command that repeats a failed test to the failure's stack trace. Printing the command
 * would also report the tests that other tests launch and expect to fail. JUnit loads this
 * extension as a service.
 */
public final class RepeatHint implements TestWatcher {
  @Override
  public void testFailed(ExtensionContext context, Throwable failure) {
    // The simulator reports its own command, with the seed.
    if (System.getProperty("replistore.simulator.worker") != null
        || String.valueOf(failure.getMessage()).contains("./mvnw")) {
      return;
    }
    Class<?> outermost =
        context.getEnclosingTestClasses().stream()
            .findFirst()
            .orElse(context.getRequiredTestClass());
    failure.addSuppressed(new Hint(command(outermost.getSimpleName())));
  }

  private static String command(String testClass) {
    String selection =
        testClass.endsWith("IT")
            ? "verify -Poutside -Dtest=none -Dfailsafe.failIfNoSpecifiedTests=false -Dit.test="
            : "test -Dtest=";
    return "./mvnw -pl %s -am %s%s -Dsurefire.failIfNoSpecifiedTests=false"
        .formatted(module(), selection, testClass);
  }

  /** Maven runs tests in the directory of their module. */
  private static String module() {
    Path module = Path.of("").toAbsolutePath();
    for (Path root = module.getParent(); root != null; root = root.getParent()) {
      if (Files.exists(root.resolve("mvnw"))) {
        return root.relativize(module).toString().replace(File.separatorChar, '/');
      }
    }
    return ".";
  }

  private static final class Hint extends Exception {
    private static final long serialVersionUID = 1;

    Hint(String command) {
      super("to repeat this test with its output, run\n" + command, null, false, false);
    }
  }
}
