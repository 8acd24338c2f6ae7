package io.replistore.core;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Source code that an architecture rule must reject.
 *
 * @param culprit the class that the rule must report
 * @param bodies by class name, the source that follows the name in the declaration
 */
public record Violation(String culprit, Map<String, String> bodies) {
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** Shared, so that the class path is indexed once. */
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, null, null);

  /** A class that may have the name of a production class. */
  public static Violation type(String name, String body) {
    return new Violation(name, Map.of(name, body));
  }

  /** A class in {@code packageName} with a field or method. */
  public static Violation member(String packageName, String declaration) {
    return type(packageName + ".Planted", "{ " + declaration + " }");
  }

  /** A class in {@code packageName} that evaluates {@code expression}. */
  public static Violation expression(String packageName, String expression) {
    return member(packageName, "Object value = " + expression + ";");
  }

  /** A class in the package {@code from} that uses a class in the package {@code to}. */
  public static Violation dependency(String from, String to) {
    return pair(from, to, "{}");
  }

  /** Two packages that use each other. */
  public static Violation cycle(String from, String to) {
    return pair(from, to, "{ " + from + ".Planted back; }");
  }

  private static Violation pair(String from, String to, String targetBody) {
    String culprit = from + ".Planted";
    return new Violation(
        culprit, Map.of(culprit, "{ " + to + ".Target target; }", to + ".Target", targetBody));
  }

  static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.'));
  }

  JavaClasses compile() {
    try {
      Path directory = Files.createTempDirectory("violation");
      try {
        return compileIn(directory);
      } finally {
        try (Stream<Path> paths = Files.walk(directory)) {
          for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(path);
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JavaClasses compileIn(Path directory) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String name : bodies.keySet()) {
      String simpleName = name.substring(name.lastIndexOf('.') + 1);
      String source =
          "package %s; public class %s %s".formatted(packageOf(name), simpleName, bodies.get(name));
      sources.add(Files.writeString(directory.resolve(simpleName + ".java"), source));
    }
    StringWriter errors = new StringWriter();
    List<String> options = List.of("-proc:none", "-d", directory.toString());
    synchronized (FILES) {
      var units = FILES.getJavaFileObjectsFromPaths(sources);
      if (!COMPILER.getTask(errors, FILES, null, options, null, units).call()) {
        throw new IllegalArgumentException("the violation does not compile: " + errors);
      }
    }
    return new ClassFileImporter().importPath(directory);
  }
}
