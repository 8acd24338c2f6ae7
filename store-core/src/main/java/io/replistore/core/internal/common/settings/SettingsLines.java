package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the store's properties among the lines of a file, which may hold the application's too.
 * Rejects a line that is meant for the store but that {@link Properties} would not pass to it: a
 * member that misses a part of {@code peers} bootstraps a cluster of its own.
 */
final class SettingsLines {
  /** A property as it is written, with the lines that continue it. */
  record Line(String name, String text, String place) {}

  /** Files that were concatenated have a byte order mark at the start of a later line. */
  private static final Pattern OWN =
      Pattern.compile("(?i)\\P{ASCII}*+(?:export )?+\\h*+(replistore[._][^\\s=:]*+)");

  /** A section of YAML, JSON or INI, a quoted name, or a statement of a script. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          "(?i)(?:(?:export|set|env|readonly|declare -\\w+)\\h|\\$env:)?[-\\[{\"'\\h]*+replistore(?![a-z0-9-])");

  /** Starts with {@code name=host:port}, {@code host:port} or a URL. */
  private static final Pattern ITEM =
      Pattern.compile(
          "[-,\"\\h]*+(?:(?<member>[\\w-]++)[=:]\\h*+|\\w++://)?[\\w.:\\[\\]-]+(?<port>:\\d+)\\b");

  /** The default peer port, which all examples in the manual use. */
  private static final String USUAL_PORT = ":7400";

  private final Path file;
  private final List<String> lines;

  SettingsLines(Path file, String text) {
    this.file = file;
    this.lines = text.lines().toList();
  }

  List<Line> own() {
    List<Line> found = new ArrayList<>();
    for (int first = next(0); first < lines.size(); ) {
      int last = lastOf(first);
      Matcher own = OWN.matcher(lines.get(first));
      if (own.lookingAt()) {
        String text = String.join("\n", lines.subList(first, last + 1)).substring(own.start(1));
        found.add(new Line(own.group(1), text, place(first)));
        requireComplete(own.group(1), first, last);
      } else if (FOREIGN.matcher(lines.get(first).strip()).lookingAt()) {
        throw invalid(
            "settings",
            first,
            "have the syntax of YAML, JSON, INI or a script; write each as replistore.NAME=VALUE, at most after an unindented \"export \"");
      }
      first = next(last + 1);
    }
    return found;
  }

  /** The last line that continues {@code first}, or else {@code first}. */
  private int lastOf(int first) {
    int last = first;
    while (isContinued(lines.get(last)) && ++last < lines.size()) {
      Matcher own = OWN.matcher(lines.get(last).strip());
      // The application may continue a list of loggers or of property names.
      if (own.lookingAt() && own.end() < own.regionEnd() && isProperty(own.group(1))) {
        throw invalid(
            own.group(1),
            last,
            "is read as part of the previous value; remove the backslash at the end of line %s, double it if it ends a path, or join the two lines"
                .formatted(last));
      }
    }
    return Math.min(last, lines.size() - 1);
  }

  /** Whether {@code name} is a property, or an entry of one. */
  private static boolean isProperty(String name) {
    return !name.contains(",")
        && Options.all()
            .anyMatch(option -> Names.letters(name).startsWith(Names.letters(option.property())));
  }

  private void requireComplete(String name, int first, int last) {
    if (last > first
        && !lines.get(first).matches(".*[,=:\\h]\\\\")
        && lines.get(first + 1).matches("\\h*+(#|[\\w.-]++\\h*+[=:]).*")
        && !isIndented(first + 1, first)) {
      throw invalid(
          name,
          first,
          "ends with a backslash, which makes the next line part of its value; remove the backslash, or double it if it ends a path");
    }
    int next = next(last + 1);
    Option<?> list = Options.named(name).filter(one -> one.format() == Format.LIST).orElse(null);
    if (list != null && next < lines.size() && isItem(list, next, first, last)) {
      throw invalid(
          name,
          next,
          "seems to continue without a backslash; end each line of the list but the last with ,\\ or, if this line is no item, unindent it, remove any comma that ends the list, and remove the list if it is empty");
    }
  }

  /** Whether the line {@code index} continues the list from {@code first} to {@code last}. */
  private boolean isItem(Option<?> list, int index, int first, int last) {
    String line = lines.get(index).strip();
    String end = lines.get(last).strip();
    Matcher item = ITEM.matcher(line);
    boolean isAddress = item.lookingAt();
    // An empty value means unset, so the application's own address may follow at a distance. One
    // that looks like a member is rejected even there, because a missed member splits the cluster.
    boolean isMember =
        isAddress
            && list.has(Option.Trait.MAP)
            && item.group("member") != null
            && (line.contains(",") || isPeerPort(item.group("port")));
    boolean isOpen =
        end.matches(".*[,\\\\]")
            || line.matches("[-,].*")
            || (end.matches(".*[=:]") && (index == last + 1 || isMember));
    return !OWN.matcher(line).lookingAt() && (isIndented(index, first) || (isOpen && isAddress));
  }

  /** Whether {@code port} is the usual one, or that of this member. */
  private boolean isPeerPort(String port) {
    return port.equals(USUAL_PORT)
        || lines.stream()
            .anyMatch(line -> OWN.matcher(line).lookingAt() && line.strip().endsWith(port));
  }

  /** The first line from {@code index} that is neither blank nor a comment. */
  private int next(int index) {
    int next = index;
    while (next < lines.size() && lines.get(next).strip().matches("(?s)[#!].*|\\\\?")) {
      next++;
    }
    return next;
  }

  private boolean isIndented(int index, int other) {
    return indentation(lines.get(index)) > indentation(lines.get(other));
  }

  private static int indentation(String line) {
    return line.length() - line.stripLeading().length();
  }

  private static boolean isContinued(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 == 1;
  }

  private InvalidConfigException invalid(String name, int index, String reason) {
    return new InvalidConfigException(name, "", place(index).strip() + " " + reason);
  }

  /** The words that follow the name of a property in a message. */
  private String place(int index) {
    return " in line " + (index + 1) + " of " + file;
  }
}
