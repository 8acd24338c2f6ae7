package io.replistore.examples;

import io.replistore.examples.demo.Tour;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Imports a directory into a three-member cluster in this JVM, stops the leader during writes,
 * changes the membership, and finally verifies every byte.
 *
 * <p>The exit status is 0 only if all checks passed. Run it from the repository root with
 *
 * <pre>{@code
 * ./mvnw -pl store-examples/basic -am compile exec:java [-Dexec.args=FOLDER]
 * }</pre>
 */
public final class Demo {
  private static final int USAGE = 2;

  private Demo() {}

  /** Imports the given directory, or by default the JDK's {@code conf} and {@code legal}. */
  public static void main(String[] args) {
    int status = run(System.out, args);
    if (status != 0) {
      System.exit(status);
    }
  }

  static int run(PrintStream out, String... args) {
    if (args.length > 1 || (args.length == 1 && !Files.isDirectory(Path.of(args[0])))) {
      out.println("usage: Demo [FOLDER]");
      return USAGE;
    }
    return Tour.run(args.length == 1 ? List.of(Path.of(args[0])) : foldersOfThisJdk(), out);
  }

  private static List<Path> foldersOfThisJdk() {
    Path home = Path.of(System.getProperty("java.home"));
    return List.of(home.resolve("conf"), home.resolve("legal"));
  }
}
