package io.replistore.server;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The two ways in which a configuration file differs from YAML. Every line keeps its number. */
final class YamlLeniency {
  private static final Pattern JSON = Pattern.compile("(?:\\s|---|#.*+)*+\\{");

  private static final Pattern ANCHOR = Pattern.compile("(?m)^[^#\\n]*[-:,\\[{][ \\t]+&\\w");

  private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^---[ \\t]*(?:#.*)?$");

  /** A setting or a list item whose value ends in the same line. */
  private static final Pattern ENTRY =
      Pattern.compile(
          " *+(?:[\"']?[\\w-]++[\"']?\\s*+:|-)(?=\\s|$)\\s*+"
              + "(?<value>\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^']|'')*+'|(?:(?<!\\s)#|[^#])*+)"
              + "\\s*+(?:#.*)?");

  private static final Pattern ESCAPE = Pattern.compile("(\\\\[\\\\\"])|\\\\");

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

  /** Joins the documents, unless the text is JSON or has anchors, whose scope is one document. */
  static String joinDocuments(String text) {
    return JSON.matcher(text).lookingAt() || ANCHOR.matcher(text).find()
        ? text
        : DOCUMENT_START.matcher(text).replaceAll("");
  }
}
