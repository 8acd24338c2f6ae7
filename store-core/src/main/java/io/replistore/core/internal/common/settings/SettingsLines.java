package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the line of each property, and the lines that were meant as settings but are none in a
 * properties file. Those stay unread: two members that suddenly read the rest of {@code peers}
 * could bootstrap a second cluster beside the one that the first has been running alone.
 */
final class SettingsLines {
  private static final String NO_SECTIONS =
      "a properties file has no sections as in YAML; write replistore.NAME=VALUE";
  private static final String NAME = "(replistore[._][\\w.-]+)";
  private static final Pattern OWN = Pattern.compile("(?i)\\P{ASCII}*+" + NAME);

  /** As in a shell script, a Dockerfile, a Compose file or JSON. */
  private static final String LEAD = "(?:(?:export|set|env|-)\\h++|\\$env:|(?=[\"']))[\"']?";

  private static final Pattern PREFIXED = Pattern.compile("(?i)" + LEAD + NAME);
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?i)(?:" + LEAD + ")?" + NAME + "[\"']?(?:\\h*+[=:]|\\h++\\w)");

  /** A separator before the final backslash, which a Windows path does not have. */
  private static final Pattern OPEN_END = Pattern.compile("(?:[,;=\\h]|\\\\n)\\\\$");

  private static final Pattern SECTION =
      Pattern.compile("(?i)(?:\"?replistore\"?\\h*+:\\h*+\\{?|\\[replistore])\\h*+(?:#.*)?");
  private static final Pattern INLINE_SECTION =
      Pattern.compile("(?i)\\{?\\h*+\"?replistore\"?\\h*+:\\h*+\\{.*?\\b(peers|join|discover)\\b");
  private static final Pattern ENTRY = Pattern.compile("\"?([\\w.-]++)\"?\\h*+[:=]");

  /** The start of a further item; the groups are a member's name and its port. */
  private static final Pattern ITEM =
      Pattern.compile(
          "[-,\\h\"]*+(?:([\\w.-]++)(?:=|:\\h++))?(?:\\w++://)?(?:[\\w.-]++|\\[[\\w:.%]++]):(\\d++)[\"\\h]*+(?:[,#\\\\].*)?");

  private static final Pattern EMPTY = Pattern.compile("[^=:]*+[=:]");

  /** An item with a dash or a comma, unless that is within the value of another property. */
  private static final Pattern LISTED =
      Pattern.compile("-.*|[^=]*,.*|.*,\\h*+(?:[\\\\#].*|[\\w.-]++=.*)?");

  /** The port of all examples in the manual. */
  private static final String USUAL_PORT = "7400";

  private final String file;
  private final List<String> ownAddresses;
  private final List<String> lines;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<String, String> unread = new LinkedHashMap<>();

  /** {@code ownAddresses} are the values of {@code replistore.address} in all sources. */
  SettingsLines(String file, String text, List<String> ownAddresses) {
    this.ownAddresses = ownAddresses;
    this.file = file;
    lines = text.lines().toList();
    int section = -1;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (isBlankOrComment(line) || line.equals("\\")) {
        continue;
      }
      Matcher own = OWN.matcher(line);
      Matcher prefixed = PREFIXED.matcher(line);
      Matcher entry = ENTRY.matcher(line);
      Matcher inline = INLINE_SECTION.matcher(line);
      int last = lastLine(i);
      if (own.lookingAt()) {
        property(own.group(1), i, last);
      } else if (prefixed.lookingAt()) {
        skip(prefixed.group(1), i, "start it with the name, or with an unindented \"export \"");
      } else if (inline.lookingAt()) {
        skip(Options.PREFIX + inline.group(1), i, NO_SECTIONS);
      } else if (SECTION.matcher(line).matches()) {
        section = i;
      } else if (section >= 0 && isIn(section, i) && entry.lookingAt()) {
        skip(Options.PREFIX + entry.group(1), i, NO_SECTIONS);
      } else if (section >= 0 && !isIn(section, i)) {
        section = -1;
      }
      i = last;
    }
  }

  /** The words that follow the name of a property in a message; empty if it has no line. */
  String placeOf(String name) {
    Integer index = numbers.get(Names.letters(name));
    return index == null ? "" : " in " + place(index);
  }

  /** For each name, which line is not read, and the remedy. */
  Map<String, String> unread() {
    return unread;
  }

  /** The index of the last line that continues {@code first}, or else {@code first}. */
  private int lastLine(int first) {
    int last = first;
    while (isContinued(lines.get(last)) && last + 1 < lines.size()) {
      Matcher swallowed = ASSIGNMENT.matcher(lines.get(++last).strip());
      if (swallowed.lookingAt() && Options.isInTable(swallowed.group(1))) {
        onSwallowed(swallowed.group(1), first, last);
      }
    }
    return last;
  }

  /** An application may continue its value with such a line, as in the variables of a child. */
  private void onSwallowed(String name, int first, int index) {
    String remedy = "remove the backslash at the end of line " + index;
    if (indentation(index) <= indentation(first)
        || !OPEN_END.matcher(lines.get(index - 1)).find()) {
      throw new InvalidConfigException(
          name,
          "",
          "in %s is read as part of the previous value; %s, double it if it ends a path, or join the two lines"
              .formatted(place(index), remedy));
    }
    skip(name, index, remedy);
  }

  private void property(String name, int first, int last) {
    numbers.put(Names.letters(name), first);
    if (last > first && swallowsAnotherLine(first)) {
      throw new InvalidConfigException(
          name,
          "",
          "in %s ends with a backslash, which makes the next line part of its value; remove the backslash, or double it if it ends a path"
              .formatted(place(first)));
    }
    int next = after(last);
    if (Options.has(name, Format.LIST) && isFurtherItem(first, last, next)) {
      skip(name, next, "write the list on one line, or end each line but the last with ,\\");
    }
  }

  /** A data directory with such a value would be another, empty one. */
  private boolean swallowsAnotherLine(int index) {
    String next = lines.get(index + 1).strip();
    return !OPEN_END.matcher(lines.get(index)).find()
        && indentation(index + 1) <= indentation(index)
        && (next.startsWith("#") || ENTRY.matcher(next).lookingAt());
  }

  /** Needs two signs of three, because db.address=host:port may follow a stray comma. */
  private boolean isFurtherItem(int first, int last, int next) {
    MatchResult item = item(next).orElse(null);
    if (item == null) {
      return false;
    }
    boolean isPlainName = item.group(1) == null || !item.group(1).contains(".");
    boolean isIndented = indentation(next) > indentation(first);
    if (first == last && EMPTY.matcher(lines.get(first).strip()).matches()) {
      // An empty value means unset, so the application's own address may follow it.
      return isIndented
          || LISTED.matcher(lines.get(next).strip()).matches()
          || (isPlainName && isMemberPort(item.group(2), next));
    }
    boolean isOpen =
        lines.get(last).strip().matches(".*[,\\\\=:]") || lines.get(next).strip().startsWith(",");
    return isOpen ? isIndented || isPlainName : isIndented && isPlainName;
  }

  /** Members mostly share a port, which the application's own addresses do not use. */
  private boolean isMemberPort(String port, int index) {
    return port.equals(USUAL_PORT)
        || ownAddresses.stream().anyMatch(address -> address.endsWith(":" + port))
        || item(after(index)).filter(following -> following.group(2).equals(port)).isPresent();
  }

  private Optional<MatchResult> item(int index) {
    String line = index < lines.size() ? lines.get(index).strip() : "";
    Matcher item = ITEM.matcher(line);
    return item.matches() && !OWN.matcher(line).lookingAt() ? Optional.of(item) : Optional.empty();
  }

  /** The next line that is neither blank nor a comment, or the number of lines. */
  private int after(int index) {
    int next = index + 1;
    while (next < lines.size() && isBlankOrComment(lines.get(next).strip())) {
      next++;
    }
    return next;
  }

  private boolean isIn(int section, int index) {
    return lines.get(section).strip().startsWith("[")
        ? !lines.get(index).strip().startsWith("[")
        : indentation(index) > indentation(section);
  }

  private int indentation(int index) {
    return lines.get(index).length() - lines.get(index).stripLeading().length();
  }

  private static boolean isBlankOrComment(String line) {
    return line.isEmpty() || line.startsWith("#") || line.startsWith("!");
  }

  private static boolean isContinued(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 == 1;
  }

  private void skip(String name, int index, String remedy) {
    unread.putIfAbsent(name, place(index) + " is not read; " + remedy);
  }

  private String place(int index) {
    return "line " + (index + 1) + " of " + file;
  }
}
