package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * An entry of the catalogue in a module's {@code src/test/planted-bugs}: small changes to the
 * store's sources, which are compiled apart from the build.
 *
 * @param name its file and its own name, such as {@code reads/joins-round}
 * @param lines the paths of sources, each followed by pairs of a text and its replacement
 */
public record PlantedBug(String name, List<String> lines) {
  private static final Path CATALOGUE = Path.of("src/test/planted-bugs");

  public static List<PlantedBug> all() throws IOException {
    List<PlantedBug> bugs = new ArrayList<>();
    try (Stream<Path> files = Files.list(CATALOGUE)) {
      for (Path file : files.sorted().toList()) {
        String area = file.getFileName().toString().replace(".txt", "/");
        for (String entry : Files.readString(file).split("(\\r?\\n){2,}")) {
          bugs.add(
              new PlantedBug(
                  area + entry.substring(1, entry.indexOf(']')), entry.lines().skip(1).toList()));
        }
      }
    }
    return bugs;
  }

  /** The name of its file. */
  public String area() {
    return name.substring(0, name.indexOf('/'));
  }

  /** Writes the changed classes into {@code directory}. */
  public void compile(Path directory) throws IOException {
    List<JavaFileObject> units = new ArrayList<>();
    changedSources()
        .forEach((path, text) ->
            units.add(
                new SimpleJavaFileObject(path.toUri(), JavaFileObject.Kind.SOURCE) {
                  @Override
                  public String getCharContent(boolean ignoreErrors) {
                    return text;
                  }
                }));
    List<String> options =
        List.of(
            "-d",
            directory.toString(),
            "-cp",
            System.getProperty("java.class.path"),
            "-proc:none",
            "-XDstringConcat=inline");
    StringWriter errors = new StringWriter();
    boolean isCompiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(errors, null, null, options, null, units)
            .call();
    assertThat(isCompiled).as("%s compiles: %s", name, errors).isTrue();
  }

  private Map<Path, String> changedSources() throws IOException {
    Map<Path, String> sources = new LinkedHashMap<>();
    Path path = null;
    for (Iterator<String> rest = lines.iterator(); rest.hasNext(); ) {
      String line = rest.next();
      if (line.startsWith("-")) {
        String replacement = rest.hasNext() ? rest.next() : "";
        assertThat(replacement).as("in %s, the line after %s", name, line).startsWith("+");
        sources.put(
            path, replace(sources.get(path), line.substring(1).strip(), replacement.substring(1)));
      } else {
        String module = moduleOf(line.substring(0, line.indexOf('/')));
        path = Path.of("../..", module, "src/main/java/io/replistore", line + ".java");
        sources.putIfAbsent(path, Files.readString(path));
      }
    }
    return sources;
  }

  private static String moduleOf(String topPackage) {
    return switch (topPackage) {
      case "client", "gateway" -> "store-integrations/" + topPackage;
      case "spring" -> "store-integrations/spring-boot-starter";
      default -> "store-" + topPackage;
    };
  }

  private String replace(String source, String text, String replacement) {
    String anySpacing =
        Stream.of(text.split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
    String[] around = source.split(anySpacing, -1);
    assertThat(around.length - 1).as("how often the text of %s occurs: %s", name, text).isOne();
    return around[0] + replacement.strip() + around[1];
  }

  @Override
  public String toString() {
    return name;
  }
}
