package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the tables of the configuration reference with the code. */
public final class ConfigurationReference {
  /** The root of the repository; tests run in the directory of their module, two levels below. */
  public static final Path ROOT = Path.of("../..");

  private static final String PAGE = "docs/reference/configuration.md";

  /** The name at the start of a code span, without its arguments. */
  private static final Pattern NAME = Pattern.compile("`([\\w.-]+)[^`]*`");

  private ConfigurationReference() {}

  /** The section named after {@code type} must list its public methods that return that type. */
  public static void assertListsOptionsOf(Class<?> type) throws IOException {
    List<String> options =
        Stream.of(type.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .filter(method -> method.getReturnType() == type)
            .map(Method::getName)
            .toList();
    String name = type.getCanonicalName().substring(type.getPackageName().length() + 1);
    assertLists("### `" + name + "`", options);
  }

  /** The first column of the tables under {@code heading} must have these names and no others. */
  public static void assertLists(String heading, Collection<String> names) throws IOException {
    assertLists(PAGE, heading, names);
  }

  /** Works like {@link #assertLists(String, Collection)}, for another page of the manual. */
  public static void assertLists(String page, String heading, Collection<String> names)
      throws IOException {
    String nextHeading = "#{1," + heading.indexOf(' ') + "} .*";
    List<String> documented =
        Files.readAllLines(ROOT.resolve(page)).stream()
            .dropWhile(line -> !line.equals(heading))
            .skip(1)
            .takeWhile(line -> !line.matches(nextHeading))
            .filter(line -> line.startsWith("| "))
            .flatMap(row -> NAME.matcher(row.split("\\|")[1]).results())
            .map(name -> name.group(1))
            .toList();

    assertThat(documented)
        .as("the rows under \"%s\" in %s", heading, page)
        .isNotEmpty()
        .hasSameElementsAs(names);
  }
}
