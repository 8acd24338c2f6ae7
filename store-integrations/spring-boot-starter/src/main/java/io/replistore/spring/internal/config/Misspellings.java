package io.replistore.spring.internal.config;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.ReflectionUtils;

/**
 * Finds stored properties that are one typing error away from a declared one. Any code can read the
 * environment at any time, so a property that is merely undeclared may well be in use.
 */
final class Misspellings {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");
  private static final Pattern IGNORED = Pattern.compile("[-_0-9]");

  /** Shorter names, such as "eu" and "us", are often similar by intent. */
  private static final int LAST_ELEMENT_CHARS_MIN = 4;

  private final Set<String> declared = ConcurrentHashMap.newKeySet();

  /** Declares the properties of a {@code ConfigurationProperties} class and its nested classes. */
  void declare(String prefix, Class<?> type) {
    String parent = prefix.isEmpty() ? "" : prefix + ".";
    try {
      ReflectionUtils.doWithFields(
          type,
          field -> {
            if (type.equals(field.getType().getDeclaringClass()) && !field.getType().isEnum()) {
              declare(parent + field.getName(), field.getType());
            } else {
              declared.add(uniform(parent + field.getName()));
            }
          },
          field -> !Modifier.isStatic(field.getModifiers()));
      ReflectionUtils.doWithMethods(
          type,
          setter -> declared.add(uniform(parent + setter.getName().substring(3))),
          method -> method.getName().startsWith("set"));
    } catch (IllegalStateException | LinkageError e) {
      // The class refers to an optional dependency that is absent.
    }
  }

  void declarePlaceholders(String text) {
    placeholders(text).forEach(declared::add);
  }

  private static Stream<String> placeholders(String text) {
    return PLACEHOLDER.matcher(text).results().map(match -> uniform(match.group(1)));
  }

  /** Tests a property name, in an environment whose values include {@code texts}. */
  Predicate<String> given(List<String> texts) {
    Set<String> known = known(texts);
    return property -> {
      String name = uniform(property);
      return !isAtOrBelow(known, name) && known.stream().anyMatch(one -> isTypo(name, one));
    };
  }

  /** Tests whether a property is declared, or is an element of a declared one. */
  Predicate<String> declaredGiven(List<String> texts) {
    Set<String> known = known(texts);
    return property -> isAtOrBelow(known, uniform(property.replace('[', '.')));
  }

  private Set<String> known(List<String> texts) {
    Set<String> known = new HashSet<>(declared);
    texts.stream().flatMap(Misspellings::placeholders).forEach(known::add);
    return known;
  }

  private static boolean isAtOrBelow(Set<String> known, String name) {
    int dot = name.lastIndexOf('.');
    return known.contains(name) || (dot > 0 && isAtOrBelow(known, name.substring(0, dot)));
  }

  /** Numbered names count as the same one. */
  private static String uniform(String name) {
    return IGNORED.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
  }

  /**
   * Whether one character of the last element is added, missing, wrong, or swapped with the next.
   */
  private static boolean isTypo(String name, String known) {
    if (Math.abs(name.length() - known.length()) > 1) {
      return false;
    }
    int last = known.lastIndexOf('.') + 1;
    if (known.length() - last < LAST_ELEMENT_CHARS_MIN || !name.regionMatches(0, known, 0, last)) {
      return false;
    }
    int at = Arrays.mismatch(name.toCharArray(), known.toCharArray());
    String a = name.substring(at);
    String b = known.substring(at);
    if (a.length() != b.length()) {
      return a.endsWith(b) || b.endsWith(a);
    }
    return a.endsWith(b.substring(1)) || a.equals("" + b.charAt(1) + b.charAt(0) + b.substring(2));
  }
}
