package io.replistore.server;

import io.replistore.api.error.StoreException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What was asked for: names and values, wherever they came from. */
final class Flags {
  private static final String FILE = "config-file";
  private static final String VARIABLE = "ETCD_";

  /** What switches are set to; Go takes the short forms too, and YAML the last ones. */
  private static final Set<String> ON = Set.of("true", "t", "1", "yes", "on");

  private static final Set<String> OFF = Set.of("false", "f", "0", "no", "off");

  private final Map<String, String> values;

  /** Null if they do not come from one. */
  private final @Nullable ConfigFile file;

  private Flags(Map<String, String> values, @Nullable ConfigFile file) {
    this.values = values;
    this.file = file;
  }

  /**
   * Those of the command line, or else of the environment. If there is a file, nothing else counts,
   * as in etcd.
   */
  static Flags of(List<String> arguments, Map<String, String> environment) {
    Map<String, String> values = new HashMap<>();
    environment.forEach(
        (name, value) -> {
          if (name.startsWith(VARIABLE)) {
            String flag = name.substring(VARIABLE.length()).toLowerCase(Locale.ROOT);
            values.put(flag.replace('_', '-'), value);
          }
        });
    values.putAll(parse(arguments));
    String path = values.getOrDefault(FILE, "");
    ConfigFile file = path.isEmpty() ? null : ConfigFile.read(path);
    Flags flags = new Flags(file == null ? values : file.values(), file);
    // Other programs have variables with the same beginning, such as the version of an image.
    Set<String> meant = file == null ? parse(arguments).keySet() : flags.names();
    return flags.use(
        () -> {
          KnownFlags.check(meant);
          KnownFlags.check(flags);
          return flags;
        });
  }

  /** What {@code reader} makes of them. If it refuses one from a file, the line is named too. */
  <T> T use(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (UsageException | StoreException e) {
      Optional<String> place = Suspects.of(e, this).flatMap(this::placeOf).findFirst();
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

  /** The names that were given. */
  Set<String> names() {
    return values.keySet();
  }

  boolean has(String name) {
    return !values.getOrDefault(name, "").isEmpty();
  }

  String text(String name, String otherwise) {
    return has(name) ? values.getOrDefault(name, "").trim() : otherwise;
  }

  /** A value whose capitals mean nothing, without them. */
  String word(String name, String otherwise) {
    return text(name, otherwise).toLowerCase(Locale.ROOT);
  }

  Path path(String name, String otherwise) {
    String text = text(name, otherwise);
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw invalid(name, text, "a path (for letters beyond ASCII, set LANG=C.UTF-8)");
    }
  }

  /** One that is there, so that a mistake is found before a cluster is founded. */
  Path file(String name) {
    Path path = path(name, "");
    if (!Files.isReadable(path) || Files.isDirectory(path)) {
      throw invalid(name, path.toString(), "a file that can be read");
    }
    return path;
  }

  /** Values between commas. */
  List<String> list(String name, String otherwise) {
    String text = text(name, otherwise);
    return text.isEmpty() ? List.of() : List.of(text.trim().split("\\s*,\\s*"));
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
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw invalid(name, text, "a number");
    }
  }

  /** A number from {@code min} to {@code max}. */
  int number(String name, int otherwise, int min, int max) {
    long number = number(name, otherwise);
    if (number < min || number > max) {
      throw invalid(name, Long.toString(number), "from " + min + " to " + max);
    }
    return (int) number;
  }

  static UsageException invalid(String name, String value, String wanted) {
    return new UsageException("--" + name + " must be " + wanted + ", but is \"" + value + "\"");
  }
}
