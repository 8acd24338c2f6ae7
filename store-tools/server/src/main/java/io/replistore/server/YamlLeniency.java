package io.replistore.server;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites what release 0.2.0 accepted beyond YAML, so that its configuration files keep their
 * meaning. Every line keeps its number.
 */
final class YamlLeniency {
  private static final Pattern JSON = Pattern.compile("(?:\\s|---|#.*+)*+\\{");

  private static final Pattern ANCHOR = Pattern.compile("(?m)^[^#\\n]*[-:,\\[{][ \\t]+&\\w");

  private static final Pattern NO_CONTENT = Pattern.compile("(?:---)?\\s*+(?:#.*)?");

  /** A setting or a list item whose value ends in the same line. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<indent> *+)(?:(?<name>[\"']?[\\w-]++[\"']?)\\s*+:|-)(?=\\s|$)\\s*+"
              + "(?<value>\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^']|'')*+'|(?:(?<!\\s)#|[^#])*+)"
              + "\\s*+(?:#.*)?");

  private static final Pattern ESCAPE = Pattern.compile("(\\\\[\\\\\"])|\\\\");

  private static final Pattern EMPTY = Pattern.compile("|''|\"\"|~|(?i:null)|\\[]|\\{}");

  /** A value that YAML reads as 0.2.0 did, or that 0.2.0 rejected. */
  private static final Pattern UNCHANGED = Pattern.compile("[\"'|>&*!%@`{\\[].*");

  private YamlLeniency() {}

  /**
   * Makes a backslash in double quotes literal, unless it escapes a backslash or a quotation mark.
   * YAML would read {@code "C:\temp"} with a tab, as another directory. JSON is left unchanged.
   */
  static String keepBackslashes(String text) {
    return JSON.matcher(text).lookingAt()
        ? text
        : text.lines().map(YamlLeniency::withBackslashes).collect(Collectors.joining("\n"));
  }

  private static String withBackslashes(String line) {
    Matcher entry = ENTRY.matcher(line);
    if (!entry.matches() || !entry.group("value").matches("\".*\"")) {
      return line;
    }
    return ESCAPE.matcher(line).replaceAll(escape -> escape.group(1) == null ? "$0$0" : "$0");
  }

  /**
   * For a text that is not YAML: evens out indentation and tabs, joins the documents, and quotes
   * the values. That would turn aliases into text, so a file with anchors, which 0.2.0 rejected, is
   * left unchanged.
   */
  static String repair(String text) {
    if (JSON.matcher(text).lookingAt() || ANCHOR.matcher(text).find()) {
      return text;
    }
    return text.lines().map(YamlLeniency::repaired).collect(Collectors.joining("\n"));
  }

  private static String repaired(String line) {
    if (NO_CONTENT.matcher(line).matches()) {
      return "";
    }
    Matcher entry = ENTRY.matcher(line);
    if (!entry.matches()) {
      return line.contains(": ") ? line : line.replace('\t', ' '); // such as the rest of a list
    }
    String value = quoted(entry.group("value").strip());
    if (entry.group("name") == null) {
      return "  - " + value;
    }
    return (entry.group("indent").isEmpty() ? "" : "  ") + entry.group("name") + ": " + value;
  }

  private static String quoted(String value) {
    if (EMPTY.matcher(value).matches()) {
      return ""; // List items may follow.
    }
    if (value.startsWith("[") && value.endsWith("]")) {
      return "'" + value.substring(1, value.length() - 1).replaceAll("[\"']", "") + "'";
    }
    return UNCHANGED.matcher(value).matches() ? value : "'" + value.replace("'", "''") + "'";
  }
}
