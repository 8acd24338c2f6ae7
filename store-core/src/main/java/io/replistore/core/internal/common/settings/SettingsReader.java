package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Option.Trait;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@link Settings} without Spring. Names match regardless of case and separators. */
public final class SettingsReader {
  /** An application's own {@link Properties#load} leaves a byte order mark in the first key. */
  private static final Pattern OWN_NAME =
      Pattern.compile("(?i)\\P{ASCII}*\\h*(replistore[._]\\P{Cc}*)");

  /** An entry of a list that is written as a map. A number would be an index under Spring. */
  private static final Pattern MEMBER =
      Pattern.compile("(replistore\\.\\w+)\\.(?!\\d+$)([\\w.-]+)");

  /** The text of a property, and the words that follow its name in a message. */
  private record Written(String text, String place) {}

  private final StoreKind mode;
  private final List<Option<?>> known;
  private final Map<String, Written> written = new HashMap<>();
  private final Map<String, Map<String, String>> members = new HashMap<>();

  private SettingsReader(StoreKind mode, Stream<Option<?>> known) {
    this.mode = mode;
    this.known = known.toList();
  }

  /** Reads the file, if there is one, and then the sources; the last non-empty value wins. */
  public static Settings read(StoreKind mode, @Nullable Path file, Map<?, ?>... sources) {
    if (file == null && sources.length == 1 && sources[0] instanceof Settings.Source parsed) {
      return parsed.settings;
    }
    return new SettingsReader(mode, Options.ofBuilder(mode)).read(file, sources);
  }

  /** The same for a member, with the {@link ServiceOptions}. */
  public static Settings readService(Path file, Map<?, ?>... sources) {
    Stream<Option<?>> known =
        Stream.concat(Options.ofBuilder(StoreKind.RAFT), ServiceOptions.ALL.stream());
    return new SettingsReader(StoreKind.RAFT, known).read(file, sources);
  }

  private Settings read(@Nullable Path file, Map<?, ?>[] sources) {
    if (file != null) {
      SettingsFile read = SettingsFile.read(file);
      add(read.values(), read.places());
    }
    for (Map<?, ?> source : sources) {
      add(source, Map.of());
    }
    SettingsParser parser = new SettingsParser(mode, false);
    for (Option<?> option : known) {
      Written one = written.get(option.property());
      if (one != null) {
        parser.add(option, one.text(), one.place());
      }
    }
    return parser.settings();
  }

  /** {@code places} is empty unless the source is the file. */
  private void add(Map<?, ?> source, Map<String, String> places) {
    Map<String, Written> set = new HashMap<>();
    Map<String, String> unknown = new TreeMap<>();
    withMapsAsLists(ownEntries(source))
        .forEach((name, text) -> {
          Written one = new Written(text, places.getOrDefault(name, ""));
          Optional<Option<?>> option = find(name);
          if (option.isEmpty()) {
            unknown.put(name, ValueFormats.unquote(text));
          } else if (!set.computeIfAbsent(option.get().property(), _ -> one).text().equals(text)) {
            throw at(one.place(), inTwoSpellings(name));
          }
        });
    set.forEach(
        (name, one) -> written.merge(name, one, (old, _) -> isEmpty(name, one) ? old : one));
    String join = ConnectionOptions.JOIN.property();
    if (set.containsKey(join) && !isEmpty(join, set.get(join))) {
      // So a further member can use the file of the initial ones. It never bootstraps a cluster.
      written.compute(ConnectionOptions.PEERS.property(), (peers, _) -> set.get(peers));
    }
    boolean isSystem = source.containsKey("java.version");
    unknown.forEach((name, text) -> {
      try {
        onUnknown(
            name,
            text,
            places.isEmpty() && (isSystem || name.startsWith("REPLISTORE_")),
            set.keySet());
      } catch (InvalidConfigException e) {
        throw at(places.getOrDefault(name, ""), e);
      }
    });
  }

  private Optional<Option<?>> find(String name) {
    return Options.named(name).filter(known::contains);
  }

  private boolean isEmpty(String name, Written one) {
    boolean isSecret = find(name).orElseThrow().has(Trait.SECRET);
    return (isSecret ? one.text() : ValueFormats.unquote(one.text())).isEmpty();
  }

  /** As under Spring, the entries of all sources are merged. */
  private Map<String, String> withMapsAsLists(Map<String, String> entries) {
    Map<String, String> result = new TreeMap<>();
    entries.forEach((name, text) -> {
      Matcher member = MEMBER.matcher(name);
      String list = member.matches() ? member.group(1) : "";
      if (text.isBlank()
          || known.stream().noneMatch(one -> one.has(Trait.MAP) && one.property().equals(list))) {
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
    Optional<Option<?>> meant = Options.all().filter(option -> isWithin(name, option)).findFirst();
    boolean isMode = StarterOptions.MODE.isNamed(name) && text.equalsIgnoreCase(mode.name());
    if (isMode || (meant.isPresent() && text.isEmpty())) {
      return; // As under Spring, an empty value is unset.
    }
    boolean isItem = meant.filter(known::contains).isPresent();
    Typos.judge(name, text, isShared && !isItem, known, set, meant.map(this::whyUnread));
  }

  /**
   * Whether {@code name} is the option, an item of its list, or in its section if that is unread.
   */
  private boolean isWithin(String name, Option<?> option) {
    Optional<String> section =
        Stream.of("backup", "config", "gateway", "registration")
            .filter(one -> option.isIn(one) && known.stream().noneMatch(read -> read.isIn(one)))
            .findFirst();
    String start = section.map(Option.PREFIX::concat).orElse(option.property());
    boolean hasParts = section.isPresent() || option.format() == Format.LIST;
    return name.matches(
        "(?i)" + start.replaceAll("[.-]", "[._-]?") + (hasParts ? "([._\\[].*)?" : ""));
  }

  private String whyUnread(Option<?> option) {
    if (known.contains(option)) {
      return "is an item of a list; set " + option + " to all items, separated by commas";
    }
    if (Options.ofBuilders().noneMatch(option::equals)) {
      return "is only read by the Spring Boot starter; remove it, and configure that in code";
    }
    return mode == StoreKind.CLIENT
        ? "is a property of a member; remove it, or use replistore.client.*"
        : "is a property of a client; remove it";
  }
}
