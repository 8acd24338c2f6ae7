package io.replistore.core.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Names;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads {@link Settings} without Spring. Names match regardless of case and separators. */
public final class SettingsReader {
  private static final Logger log = LoggerFactory.getLogger(SettingsReader.class);

  /** {@link Properties#load} leaves a byte order mark in the first key. */
  private static final Pattern OWN_NAME =
      Pattern.compile("(?i)\\P{ASCII}*\\h*(replistore[._]\\P{Cc}*)");

  /** What Kubernetes defines for a service whose name starts with "replistore". */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          "[A-Z0-9_]+_(SERVICE_(HOST|PORT)|PORT_\\d+_(TCP|UDP|SCTP)|PORT=(tcp|udp|sctp)://).*");

  private final StoreKind mode;
  private final Map<String, Format> known = new TreeMap<>();
  private final Map<String, String> texts = new TreeMap<>();

  private SettingsReader(StoreKind mode) {
    this.mode = mode;
    Options.of(mode)
        .filter(option -> option.format() != Format.SPRING)
        .forEach(option -> option.names().forEach(name -> known.put(name, option.format())));
  }

  /** Reads the file, if there is one, and then the sources; the last non-empty value wins. */
  public static Settings read(StoreKind mode, @Nullable Path file, Map<?, ?>... sources) {
    return read(new SettingsReader(mode), file, sources);
  }

  /** The same for a member, with the {@link ServiceProperties}. */
  public static Settings readService(Path file, Map<?, ?>... sources) {
    SettingsReader reader = new SettingsReader(StoreKind.RAFT);
    reader.known.putAll(ServiceProperties.FORMATS);
    return read(reader, file, sources);
  }

  private static Settings read(SettingsReader reader, @Nullable Path file, Map<?, ?>[] sources) {
    if (file != null) {
      reader.add(SettingsFile.read(file), true);
    }
    for (Map<?, ?> source : sources) {
      reader.add(source, false);
    }
    return reader.parse();
  }

  private void add(Map<?, ?> source, boolean isFile) {
    Map<String, String> set = new HashMap<>();
    Map<String, String> unknown = new TreeMap<>();
    ownEntries(source)
        .forEach(
            (name, text) -> {
              String closest = Typos.closest(name, known.keySet());
              if (Names.distance(name, closest) > 0) {
                unknown.put(name, ValueFormats.unquote(text));
              } else if (!set.computeIfAbsent(closest, unused -> text).equals(text)) {
                throw new InvalidConfigException(
                    name,
                    Typos.shown(name, closest, text),
                    "is also set in another spelling; set only one");
              }
            });
    set.forEach(
        (name, text) -> {
          boolean isEmpty =
              (name.equals(Options.PASSWORD) ? text : ValueFormats.unquote(text)).isEmpty();
          texts.merge(name, text, (earlier, later) -> isEmpty ? earlier : later);
        });
    boolean isSystem = source.containsKey("java.version");
    unknown.forEach(
        (name, text) ->
            onUnknown(
                name, text, !isFile && (isSystem || name.startsWith("REPLISTORE_")), set.keySet()));
  }

  private static Map<String, String> ownEntries(Map<?, ?> source) {
    Map<Object, Object> all = new HashMap<>(source);
    if (source instanceof Properties properties) {
      properties
          .stringPropertyNames()
          .forEach(name -> all.putIfAbsent(name, properties.getProperty(name))); // its defaults
    }
    Map<String, String> own = new TreeMap<>();
    all.forEach(
        (key, value) -> {
          Matcher name = OWN_NAME.matcher(String.valueOf(key));
          if (name.matches() && !SERVICE_LINK.matcher(key + "=" + value).matches()) {
            own.put(
                name.group(1),
                value instanceof Collection<?> items
                    ? items.stream().map(String::valueOf).collect(Collectors.joining(","))
                    : Objects.toString(value, ""));
          }
        });
    return own;
  }

  /** A shared source, such as the environment, may hold the names of other programs. */
  private void onUnknown(String name, String text, boolean isShared, Set<String> set) {
    String closest = Typos.closest(name, known.keySet());
    Optional<Option> row =
        Options.TABLE.stream()
            .filter(option -> isWithin(name, option) && !isReadSection(option))
            .findFirst();
    boolean isMode =
        Names.distance(name, "replistore.mode") == 0 && text.equalsIgnoreCase(mode.name());
    if (isMode
        || Names.distance(name, "replistore.cluster") == 0
        || (row.isPresent() && text.isEmpty())) {
      return; // As under Spring, a client accepts a cluster name, and an empty value is unset.
    }
    String reason = row.map(this::whyUnread).orElseGet(() -> Typos.reason(name, closest));
    boolean isItem = row.filter(option -> known.containsKey(option.property())).isPresent();
    if (!isShared || isItem || (!text.isEmpty() && Typos.isLikely(name, closest, set))) {
      throw new InvalidConfigException(name, Typos.shown(name, closest, text), reason);
    }
    log.warn("ignoring {}, which {}", name, reason);
  }

  /** Whether {@code name} is the option, an item of its list, or in its section. */
  private static boolean isWithin(String name, Option option) {
    boolean hasParts =
        option.format() == Format.LIST
            || option.property().matches(".*\\.(backup|config|gateway|registration)");
    return name.matches(
        "(?i)" + option.property().replaceAll("[.-]", "[._-]?") + (hasParts ? "([._\\[].*)?" : ""));
  }

  /** An unknown name in such a section is a typo, and no property of the starter. */
  private boolean isReadSection(Option option) {
    return known.keySet().stream().anyMatch(name -> name.startsWith(option.property() + "."));
  }

  private String whyUnread(Option option) {
    if (option.format() == Format.SPRING) {
      return "is only read by the Spring Boot starter; remove it, and configure that in code";
    }
    if (option.modes().contains(mode)) {
      return "is an item of a list; set "
          + option.property()
          + " to all items, separated by commas";
    }
    return mode == StoreKind.CLIENT
        ? "is a property of a member; remove it, or use replistore.client.*"
        : "is a property of a client; remove it";
  }

  private Settings parse() {
    Map<String, Object> values = new HashMap<>();
    Map<String, String> shown = new TreeMap<>();
    texts.forEach(
        (name, written) -> {
          boolean isSecret = name.equals(Options.PASSWORD);
          String text = isSecret ? written : ValueFormats.unquote(written);
          String safe = name.endsWith("endpoints") ? Typos.withoutCredentials(text) : text;
          shown.put(name, isSecret ? Typos.HIDDEN : safe);
          if (!isSecret) {
            requireLiteral(name, safe);
          }
          if (!text.isEmpty()) {
            values.put(name, known.getOrDefault(name, Format.TEXT).parse(name, text));
          }
        });
    return new Settings(mode, FormerProperties.rename(values, shown), shown);
  }

  /** Rejects the syntax of other formats, which would become part of a path or a name. */
  private static void requireLiteral(String name, String text) {
    if (text.contains("${") || text.contains("$(")) {
      throw new InvalidConfigException(
          name,
          text,
          "has an unresolved placeholder; write the value, or set it in the environment");
    }
    if (text.matches("(.*\\h)?[#;].*")) {
      throw new InvalidConfigException(name, text, "has a comment; move that to its own line");
    }
    if (text.matches("[“”‘’„].*|\"[^\"]*|'[^']*")) {
      throw new InvalidConfigException(name, text, "has a curly or unmatched quote; remove it");
    }
  }
}
