package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.Names;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads {@link Settings} without Spring. Names match regardless of case and separators. */
public final class SettingsReader {
  private static final Log log = Slf4jLog.of(SettingsReader.class);

  /** {@link Properties#load} leaves a byte order mark in the first key. */
  private static final Pattern OWN_NAME =
      Pattern.compile("(?i)\\P{ASCII}*\\h*(replistore[._]\\P{Cc}*)");

  /** An entry of a list that is written as a map. A number would be an index under Spring. */
  private static final Pattern MEMBER =
      Pattern.compile("(replistore\\.\\w+)\\.(?!\\d+$)([\\w.-]+)");

  private final StoreKind mode;
  private final Map<String, Format> known = new TreeMap<>();
  private final Map<String, String> texts = new TreeMap<>();
  private final Map<String, Map<String, String>> members = new HashMap<>();

  /** The line of each value that comes from the file. */
  private final Map<String, String> places = new HashMap<>();

  private SettingsReader(StoreKind mode) {
    this.mode = mode;
    Options.of(mode)
        .filter(option -> option.format() != Format.SPRING)
        .forEach(option -> known.put(option.property(), option.format()));
    known.put("replistore.cluster", Format.TEXT); // As under Spring, a client accepts it.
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
      SettingsFile read = SettingsFile.read(file);
      reader.add(read.values(), true, name -> read.places().getOrDefault(name, ""));
    }
    for (Map<?, ?> source : sources) {
      reader.add(source, false, name -> "");
    }
    return reader.parse();
  }

  private Optional<String> propertyOf(String name) {
    String letters = Names.letters(name);
    return known.keySet().stream().filter(one -> Names.letters(one).equals(letters)).findFirst();
  }

  private void add(Map<?, ?> source, boolean isFile, UnaryOperator<String> placeOf) {
    Map<String, String> set = new HashMap<>();
    Map<String, String> unknown = new TreeMap<>();
    Map<String, String> spellings = new HashMap<>();
    withMapsAsLists(ownEntries(source))
        .forEach((name, text) -> {
          Optional<String> property = propertyOf(name);
          if (property.isEmpty()) {
            unknown.put(name, ValueFormats.unquote(text));
          } else if (!set.computeIfAbsent(property.get(), _ -> text).equals(text)) {
            throw at(placeOf.apply(name), inTwoSpellings(name));
          } else {
            spellings.put(property.get(), name);
          }
        });
    if (!ValueFormats.unquote(set.getOrDefault(Options.PREFIX + "join", "")).isEmpty()) {
      // So a further member can use the file of the initial ones. It never bootstraps a cluster.
      texts.remove(Options.PREFIX + "peers");
    }
    set.forEach((name, text) -> {
      if ((name.equals(Options.PASSWORD) ? text : ValueFormats.unquote(text)).isEmpty()) {
        texts.putIfAbsent(name, text);
      } else {
        texts.put(name, text);
        places.put(name, placeOf.apply(spellings.getOrDefault(name, name)));
      }
    });
    boolean isSystem = source.containsKey("java.version");
    unknown.forEach((name, text) -> {
      try {
        onUnknown(
            name, text, !isFile && (isSystem || name.startsWith("REPLISTORE_")), set.keySet());
      } catch (InvalidConfigException e) {
        throw at(placeOf.apply(name), e);
      }
    });
  }

  /** As under Spring, the entries of all sources are merged. */
  private Map<String, String> withMapsAsLists(Map<String, String> entries) {
    Map<String, String> result = new TreeMap<>();
    entries.forEach((name, text) -> {
      Matcher member = MEMBER.matcher(name);
      String list = member.matches() ? member.group(1) : "";
      if (!Options.MEMBER_LISTS.contains(list) || !known.containsKey(list) || text.isBlank()) {
        result.put(name, text);
      } else if (!entries.getOrDefault(list, "").isBlank()) {
        throw inTwoSpellings(list);
      } else {
        Map<String, String> all = members.computeIfAbsent(list, _ -> new TreeMap<>());
        all.put(member.group(2), member.group(2) + "=" + ValueFormats.unquote(text));
        result.put(list, String.join(",", all.values()));
      }
    });
    return result;
  }

  private static InvalidConfigException inTwoSpellings(String name) {
    return new InvalidConfigException(
        name, Typos.HIDDEN, "is also set in another spelling; set only one");
  }

  private static InvalidConfigException at(String place, InvalidConfigException failure) {
    return place.isEmpty()
        ? failure
        : new InvalidConfigException(
            failure.option(), failure.value(), place.strip() + " " + failure.reason());
  }

  private static Map<String, String> ownEntries(Map<?, ?> source) {
    Map<Object, Object> all = new HashMap<>(source);
    if (source instanceof Properties properties) {
      properties
          .stringPropertyNames()
          .forEach(name -> all.putIfAbsent(name, properties.getProperty(name))); // its defaults
    }
    Map<String, String> own = new TreeMap<>();
    all.forEach((key, value) -> {
      Matcher name = OWN_NAME.matcher(String.valueOf(key));
      if (name.matches() && !Typos.isServiceLink(String.valueOf(key), value)) {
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
    if (isMode || (row.isPresent() && text.isEmpty())) {
      return; // As under Spring, an empty value is unset.
    }
    String reason = row.map(this::whyUnread).orElseGet(() -> Typos.reason(name, closest));
    boolean isItem = row.filter(option -> known.containsKey(option.property())).isPresent();
    boolean isOfTls = row.isEmpty() && !text.isEmpty() && Typos.isOfTls(name);
    Typos.judge(
        name,
        closest,
        reason,
        isShared && !isItem && !isOfTls,
        !text.isEmpty() && !set.contains(closest));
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
    texts.forEach((name, written) -> {
      String place = places.getOrDefault(name, "");
      boolean isSecret = name.equals(Options.PASSWORD);
      Format format = known.getOrDefault(name, Format.TEXT);
      try {
        String text = isSecret ? written : normalize(format, name, written, place);
        shown.put(name, isSecret ? Typos.HIDDEN : withoutCredentials(name, text));
        if (!text.isEmpty()) {
          values.put(name, format.parse(name, text));
        }
      } catch (InvalidConfigException e) {
        throw at(
            place,
            mayBePassword(name) ? new InvalidConfigException(name, Typos.HIDDEN, e.reason()) : e);
      }
    });
    return new Settings(mode, values, shown);
  }

  private static String normalize(Format format, String name, String written, String place) {
    String text = ValueFormats.unquote(written);
    ValueFormats.requireExpanded(name, withoutCredentials(name, text));
    return format.normalize(name, written, place);
  }

  /** Users give a password in place of its file, so neither errors nor warnings show the value. */
  static boolean mayBePassword(String name) {
    return Names.letters(name).endsWith("passwordfile");
  }

  static String withoutCredentials(String name, String text) {
    return name.endsWith("endpoints") ? Typos.withoutCredentials(text) : text;
  }
}
