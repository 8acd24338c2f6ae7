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

/** Flag names and values, from the command line, the environment or a file. */
final class Flags {
  private static final String FILE = "config-file";
  private static final String VARIABLE = "ETCD_";

  /** Boolean values; Go also accepts the short forms, and YAML the last ones. */
  private static final Set<String> ON = Set.of("true", "t", "1", "yes", "on");

  private static final Set<String> OFF = Set.of("false", "f", "0", "no", "off");

  private final Map<String, String> values;

  /** Null if the flags do not come from a file. */
  private final @Nullable ConfigFile file;

  private Flags(Map<String, String> values, @Nullable ConfigFile file) {
    this.values = values;
    this.file = file;
  }

  /**
   * Reads the command line, with the environment as fallback. As in etcd, a configuration file
   * overrides both entirely.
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
    // Other programs set variables with the same prefix, such as an image version.
    Set<String> meant = file == null ? parse(arguments).keySet() : flags.names();
    return flags.use(
        () -> {
          KnownFlags.check(meant);
          KnownFlags.check(flags);
          return flags;
        });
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
