package io.replistore.server;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Flag names and values, from the command line, the environment or a file. */
final class Flags {
  private static final String FILE = "config-file";
  private static final String VARIABLE = "ETCD_";

  /** Boolean values; Go also accepts the short forms, and YAML the last ones. */
  private static final Set<String> ON = Set.of("true", "t", "1", "yes", "on");

  private static final Set<String> OFF = Set.of("false", "f", "0", "no", "off");

  /** With the whitespace around it. The lookbehind keeps a long run of spaces linear. */
  private static final Pattern COMMA = Pattern.compile("(?:(?<!\\s)\\s++)?,\\s*+");

  private final Map<String, String> values;

  /** Null if the flags do not come from a file. */
  private final @Nullable ConfigFile file;

  private final List<String> unread;
  private final Set<String> warnings = new LinkedHashSet<>();

  private Flags(Map<String, String> values, @Nullable ConfigFile file, List<String> unread) {
    this.unread = unread;
    this.values = values;
    this.file = file;
  }

  /**
   * Reads the command line, with the environment as fallback. As in etcd, a configuration file
   * overrides both entirely.
   */
  static Flags of(List<String> arguments, Map<String, String> environment) {
    Map<String, String> values = new HashMap<>();
    environment.forEach((name, value) -> {
      if (name.startsWith(VARIABLE)) {
        values.put(flagOf(name), value);
      }
    });
    values.putAll(parse(arguments));
    String path = values.getOrDefault(FILE, "");
    ConfigFile file = path.isEmpty() ? null : ConfigFile.read(path);
    List<String> unread = file == null ? unknownVariables(environment) : overridden(values);
    Flags flags = new Flags(file == null ? values : file.values(), file, unread);
    // Other programs set variables with the same prefix, such as an image version.
    Set<String> meant = file == null ? parse(arguments).keySet() : flags.names();
    return flags.use(() -> {
      KnownFlags.check(meant);
      KnownFlags.check(flags);
      return flags;
    });
  }

  private static String flagOf(String variable) {
    return variable.substring(VARIABLE.length()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static List<String> unknownVariables(Map<String, String> environment) {
    return environment.keySet().stream()
        .filter(name -> name.startsWith(VARIABLE) && !KnownFlags.isKnown(flagOf(name)))
        .sorted()
        .map(name -> "environment variable " + name + " matches no flag, and has no effect")
        .toList();
  }

  private static List<String> overridden(Map<String, String> values) {
    return values.entrySet().stream()
        .filter(flag -> !flag.getKey().equals(FILE) && !flag.getValue().isEmpty())
        .map(flag ->
            "--"
                + flag.getKey()
                + " from the command line or environment has no effect, because --config-file is set")
        .sorted()
        .toList();
  }

  /** A warning for each given variable or flag that is not among the values. */
  List<String> unread() {
    return unread;
  }

  /** Logs, once, that a setting is not obeyed as given. Call it after the log level is set. */
  void warn(String message) {
    if (warnings.add(message)) {
      Slf4jLog.of(Flags.class).warn(message);
    }
  }

  /** The warnings logged so far. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Applies {@code reader}. If it rejects a flag from a file, the error also names the line. */
  <T> T use(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (UsageException | StoreException e) {
      Optional<String> place = FlagAttribution.of(e, this).flatMap(this::placeOf).findFirst();
      throw place.isEmpty() ? e : new UsageException(place.get() + ": " + e.getMessage());
    }
  }

  private Stream<String> placeOf(String name) {
    return file == null ? Stream.empty() : file.placeOf(name).stream();
  }

  private static Map<String, String> parse(List<String> arguments) {
    Map<String, String> values = new TreeMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (!argument.startsWith("-")) {
        throw new UsageException("not a flag: " + argument);
      }
      String text = argument.replaceFirst("^--?", "");
      int equals = text.indexOf('=');
      if (equals >= 0) {
        values.put(text.substring(0, equals), text.substring(equals + 1));
      } else if (KnownFlags.isSwitch(text)) {
        values.put(text, "true");
      } else if (i + 1 < arguments.size()) {
        values.put(text, arguments.get(++i));
      } else {
        throw new UsageException("--" + text + " needs a value");
      }
    }
    return values;
  }

  Set<String> names() {
    return values.keySet();
  }

  boolean has(String name) {
    return !values.getOrDefault(name, "").isEmpty();
  }

  String text(String name, String otherwise) {
    return has(name) ? values.getOrDefault(name, "").trim() : otherwise;
  }

  /** A case-insensitive value, in lower case. */
  String word(String name, String otherwise) {
    return text(name, otherwise).toLowerCase(Locale.ROOT);
  }

  Path path(String name, String otherwise) {
    String text = text(name, otherwise);
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw invalid(name, text, "a path (for non-ASCII characters, set LANG=C.UTF-8)");
    }
  }

  /** An existing file, so that a typo is detected before the cluster is bootstrapped. */
  Path file(String name) {
    Path path = path(name, "");
    if (!Files.isReadable(path) || Files.isDirectory(path)) {
      throw invalid(name, path.toString(), "a readable file");
    }
    return path;
  }

  /** Comma-separated values. */
  List<String> list(String name, String otherwise) {
    String text = text(name, otherwise);
    return text.isEmpty() ? List.of() : List.of(COMMA.split(text.trim()));
  }

  boolean isOn(String name) {
    String text = word(name, "false");
    if (!ON.contains(text) && !OFF.contains(text)) {
      throw invalid(name, text, "true or false");
    }
    return ON.contains(text);
  }

  long number(String name, long otherwise) {
    String text = text(name, Long.toString(otherwise));
    long number =
        Numbers.parse(text)
            .orElseThrow(
                () -> invalid(name, text, "a number without a fraction that fits into 64 bits"));
    if (Numbers.isOctalInEtcd(text)) {
      warn(
          "--"
              + name
              + " "
              + text
              + " is decimal here, but octal in etcd; remove the leading zero");
    }
    return number;
  }

  int number(String name, int otherwise, int min, int max) {
    long number = number(name, otherwise);
    if (number < min || number > max) {
      throw invalid(name, Long.toString(number), "from " + min + " to " + max);
    }
    return (int) number;
  }

  static UsageException invalid(String name, String value, String wanted) {
    return new UsageException(
        "--" + name + " must be " + wanted + ", but is \"" + value + "\"", name);
  }
}
