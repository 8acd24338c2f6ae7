package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An etcd configuration file: one line per flag, and two sections for TLS. Parses only the YAML
 * subset that such files use; anything else is rejected with its line number.
 */
final class ConfigFile {
  private static final Pattern LINE =
      Pattern.compile("(?<indent> *)(?<name>[\"']?[A-Za-z0-9_-]+[\"']?)\\s*:(?:\\s+(?<value>.*))?");

  /** A list item, as YAML generators write it. */
  private static final Pattern ITEM = Pattern.compile(" *- +(?<value>.*)");

  /** Durations, which generators write as nanoseconds. */
  private static final Set<String> TIMES =
      Set.of("watch-progress-notify-interval", "experimental-watch-progress-notify-interval");

  /** A list that continues on the next line. */
  private static final Pattern OPEN_LIST = Pattern.compile("[^\"']*:\\s+\\[[^]]*");

  private static final Map<String, String> GROUPS =
      Map.of("client-transport-security", "", "peer-transport-security", "peer-");

  /** Keys in these sections whose names differ from their flags. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "allowed-cn", "client-cert-allowed-cn",
          "allowed-hostname", "client-cert-allowed-hostname",
          "crl-file", "client-crl-file",
          "peer-allowed-cn", "peer-cert-allowed-cn",
          "peer-allowed-hostname", "peer-cert-allowed-hostname");

  private static final Set<String> EMPTY = Set.of("~", "null", "[]", "{}");

  private final String file;
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, Integer> lines = new HashMap<>();
  private String prefix = "";
  private boolean inGroup;

  /** The flag on the previous line, and whether list items followed it. */
  private @Nullable String last;

  private boolean isInList;

  private ConfigFile(String file) {
    this.file = file;
  }

  static ConfigFile read(String file) {
    List<String> lines;
    try {
      // Windows editors prepend a byte order mark.
      lines = Files.readString(Path.of(file), UTF_8).replaceFirst("^\uFEFF", "").lines().toList();
    } catch (CharacterCodingException e) {
      throw notUtf8(file);
    } catch (IOException | RuntimeException e) {
      throw new UsageException("cannot read the configuration file: " + e);
    }
    if (lines.stream().anyMatch(line -> line.indexOf(0) >= 0)) {
      throw notUtf8(file); // UTF-16 without a byte order mark
    }
    ConfigFile config = new ConfigFile(file);
    for (int i = 0; i < lines.size(); i++) {
      int number = i + 1;
      String line = withoutComment(lines.get(i));
      while (OPEN_LIST.matcher(line).matches() && i + 1 < lines.size()) {
        line += withoutComment(lines.get(++i)).strip();
      }
      config.take(line, number);
    }
    return config;
  }

  private static UsageException notUtf8(String file) {
    return new UsageException(file + " is not in UTF-8; save it in that encoding");
  }

  /** The flags that it sets. */
  Map<String, String> values() {
    return values;
  }

  /** The file and the line that sets {@code flag}, if one does. */
  Optional<String> placeOf(String flag) {
    return Optional.ofNullable(lines.get(flag)).map(this::place);
  }

  private String place(int number) {
    return file + ", line " + number;
  }

  private void take(String line, int number) {
    String text = line.stripTrailing();
    if (text.isBlank() || text.equals("---")) {
      return;
    }
    if (text.startsWith("\t")) {
      throw wrong(number, "begins with a tab; use spaces");
    }
    Matcher item = ITEM.matcher(text);
    if (item.matches()) {
      addItem(item.group("value").strip(), number);
      return;
    }
    Matcher parts = LINE.matcher(text);
    if (!parts.matches()) {
      throw wrong(number, "is not of the form \"name: value\": " + text.strip());
    }
    boolean isIndented = !parts.group("indent").isEmpty();
    if (isIndented && !inGroup) {
      throw wrong(number, "is indented, but belongs to no section");
    }
    String name = unquoted(parts.group("name")).toLowerCase(Locale.ROOT);
    String value = parts.group("value") == null ? "" : parts.group("value").strip();
    if (!isIndented && GROUPS.containsKey(name)) {
      if (!value.isEmpty() && !EMPTY.contains(value.toLowerCase(Locale.ROOT))) {
        throw wrong(
            number,
            "gives a section a value; write the section's settings below it, indented, one per line");
      }
      inGroup = true;
      prefix = GROUPS.getOrDefault(name, "");
      return;
    }
    inGroup = isIndented;
    String flag = isIndented ? prefix + name : name;
    String given = value(value, number);
    boolean isNanos = TIMES.contains(flag) && given.matches("[0-9]+");
    put(
        isIndented ? RENAMED.getOrDefault(flag, flag) : flag,
        isNanos ? given + "ns" : given,
        number);
  }

  /** Adds a list item to the preceding flag. */
  private void addItem(String text, int number) {
    String before = last == null ? null : values.get(last);
    if (last == null || before == null || (!before.isEmpty() && !isInList)) {
      throw wrong(number, "is not of the form \"name: value\": " + text.strip());
    }
    isInList = true;
    values.put(last, before + (before.isEmpty() ? "" : ",") + value(text, number));
  }

  private void put(String name, String value, int number) {
    last = name;
    isInList = false;
    lines.put(name, number);
    if (values.putIfAbsent(name, value) != null) {
      throw wrong(number, "sets " + name + " for the second time");
    }
  }

  private String value(String text, int number) {
    if (EMPTY.contains(text.toLowerCase(Locale.ROOT))) {
      return "";
    }
    if (text.startsWith("[") && text.endsWith("]")) {
      return text.substring(1, text.length() - 1).replaceAll("[\"']", "");
    }
    if (text.matches("[|>&*!%@`{\\[].*")) {
      throw wrong(number, "has an unsupported kind of value: " + text);
    }
    boolean isOpen = text.matches("[\"'].*") && unquoted(text).equals(text);
    if (isOpen) {
      throw wrong(number, "has an unclosed quotation mark");
    }
    return unquoted(text);
  }

  private static String unquoted(String text) {
    boolean isQuoted =
        text.length() >= 2
            && (text.charAt(0) == '"' || text.charAt(0) == '\'')
            && text.charAt(text.length() - 1) == text.charAt(0);
    if (!isQuoted) {
      return text;
    }
    String inner = text.substring(1, text.length() - 1);
    return text.charAt(0) == '"'
        ? inner.replaceAll("\\\\([\\\\\"])", "$1")
        : inner.replace("''", "'");
  }

  /** A comment starts with a hash at the start of the line or after a space, outside quotes. */
  private static String withoutComment(String line) {
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if ((quote == '"' && c == '\\') || (quote == '\'' && line.startsWith("''", i))) {
        i++; // an escaped character does not close the quote
      } else if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if ((c == '"' || c == '\'') && i > 0 && " :[".indexOf(line.charAt(i - 1)) >= 0) {
        quote = c;
      } else if (c == '#' && (i == 0 || Character.isWhitespace(line.charAt(i - 1)))) {
        return line.substring(0, i);
      }
    }
    return line;
  }

  private UsageException wrong(int number, String what) {
    return new UsageException(place(number) + ": the line " + what);
  }
}
