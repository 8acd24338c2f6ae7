import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test classes, and writes a line per result: {@code STATUS Class#method message}.
 *
 * <p>Arguments: the directory for the results, the tags to omit, the tests to skip, then the class
 * names.
 */
public record RunTests(String className, List<String> skipped, PrintStream results)
    implements PostDiscoveryFilter, TestExecutionListener {
  public static void main(String[] args) throws IOException {
    // The threads of a failed test must not keep the JVM alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace();
              System.exit(1);
            });
    List<String> skipped = List.of(args[2].split("\n"));
    Launcher launcher = LauncherFactory.create();
    for (String name : List.of(args).subList(3, args.length)) {
      long start = System.nanoTime();
      try (PrintStream results = new PrintStream(Files.newOutputStream(Path.of(args[0], name)))) {
        RunTests run = new RunTests(name.substring(name.lastIndexOf('.') + 1), skipped, results);
        launcher.execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(name))
                .filters(TagFilter.excludeTags(args[1]), run)
                .build(),
            run);
      }
      System.out.printf("%s took %d ms%n", name, (System.nanoTime() - start) / 1_000_000);
    }
    System.exit(0);
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    String name = skipped.contains(className) ? className : name(test.getSource());
    if (skipped.contains(name)) {
      results.println("SKIPPED " + name);
    }
    return FilterResult.includedIf(!skipped.contains(name));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.isTest() || result.getThrowable().isPresent()) {
      String message =
          result.getThrowable().map(Throwable::toString).orElse("").replaceAll("\\s+", " ");
      results.printf("%s %s %.500s%n", result.getStatus(), name(test.getSource()), message);
      result.getThrowable().ifPresent(Throwable::printStackTrace);
    }
  }

  private String name(Optional<TestSource> source) {
    return source.orElse(null) instanceof MethodSource method
        ? className + "#" + method.getMethodName()
        : className;
  }
}
