package io.replistore.server;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Maps the settings of an etcd configuration file to flags. */
final class ConfigFile {
  /** The prefix of the flags in each section. */
  private static final Map<String, String> SECTIONS =
      Map.of(
          "client-transport-security", "",
          "peer-transport-security", "peer-",
          "socket-options", "socket-");

  /** Settings in these sections whose names differ from their flags. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "allowed-cn", "client-cert-allowed-cn",
          "allowed-hostname", "client-cert-allowed-hostname",
          "crl-file", "client-crl-file",
          "peer-allowed-cn", "peer-cert-allowed-cn",
          "peer-allowed-hostname", "peer-cert-allowed-hostname");

  /** Durations, which a file gives in nanoseconds. */
  private static final Pattern DURATION =
      Pattern.compile(".*(watch-progress-notify-interval|-check-time)|grpc-keepalive-.*");

  /** The prefix of top-level names that only hold anchors, as in Compose files. */
  private static final String EXTENSION = "x-";

  private record Setting(String name, Node key, Node value) {}

  private final YamlFile yaml;
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, String> places = new HashMap<>();

  /** The length of all names and values read so far. An alias counts each time it is used. */
  private int expandedLength;

  private ConfigFile(YamlFile yaml) {
    this.yaml = yaml;
  }

  static ConfigFile read(String file) {
    ConfigFile config = new ConfigFile(new YamlFile(file));
    config.yaml.root().ifPresent(root -> config.settingsOf(root).forEach(config::add));
    return config;
  }

  /** The flags that it sets. */
  Map<String, String> values() {
    return values;
  }

  /** The file and the line that sets {@code flag}, if one does. */
  Optional<String> placeOf(String flag) {
    return Optional.ofNullable(places.get(flag));
  }

  private void add(Setting setting) {
    String name = setting.name();
    String prefix = SECTIONS.get(name);
    if (prefix != null) {
      for (Setting inner : settingsOf(setting.value())) {
        String flag = prefix + inner.name();
        put(RENAMED.getOrDefault(flag, flag), inner);
      }
    } else if (!name.startsWith(EXTENSION)) {
      put(name, setting);
    }
  }

  private void put(String flag, Setting setting) {
    Node key = setting.key();
    Node node = setting.value();
    if (node instanceof MappingNode && !isEmpty(node)) {
      throw wrong(
          key, flag + " is not a section; if it only holds an anchor, prefix it with " + EXTENSION);
    }
    String value = node instanceof SequenceNode list ? joined(list) : textOf(node);
    boolean isNanos = DURATION.matcher(flag).matches();
    if (values.putIfAbsent(flag, isNanos ? Durations.withUnit(value, "ns") : value) != null) {
      throw wrong(key, "sets " + flag + " for the second time");
    }
    places.put(flag, yaml.placeOf(key));
  }

  private List<Setting> settingsOf(Node node) {
    List<Setting> settings = new ArrayList<>();
    collect(node, settings, new HashSet<>(), Collections.newSetFromMap(new IdentityHashMap<>()));
    return settings;
  }

  /**
   * Adds the settings of a mapping that are not set yet, and then those of its merge keys. Each
   * mapping is visited once, so aliases can neither loop nor multiply.
   */
  private void collect(
      Node node, List<Setting> settings, Set<String> overridden, Set<Node> visited) {
    if (isEmpty(node) || !visited.add(node)) {
      return;
    }
    if (!(node instanceof MappingNode mapping)) {
      throw wrong(node, "expected \"name: value\"");
    }
    List<Setting> own = new ArrayList<>();
    List<Node> merged = new ArrayList<>();
    for (NodeTuple setting : mapping.getValue()) {
      Node key = setting.getKeyNode();
      Node value = setting.getValueNode();
      if (key.getTag().equals(Tag.MERGE)) {
        merged.addAll(value instanceof SequenceNode list ? list.getValue() : List.of(value));
      } else {
        own.add(new Setting(textOf(key).toLowerCase(Locale.ROOT), key, value));
      }
    }
    // A name that this mapping repeats stays twice, so that it is reported.
    own.removeIf(setting -> overridden.contains(setting.name()));
    own.forEach(setting -> overridden.add(setting.name()));
    settings.addAll(own);
    merged.forEach(other -> collect(other, settings, overridden, visited));
  }

  private String joined(SequenceNode list) {
    StringJoiner items = new StringJoiner(",");
    for (Node item : list.getValue()) {
      items.add(itemOf(item));
    }
    return items.toString();
  }

  /** YAML would silently append an item that is indented too far to the previous one. */
  private String itemOf(Node item) {
    boolean isFolded = item.getStartMark().getLine() != item.getEndMark().getLine();
    return isFolded ? textOf(item).replace(" - ", ",") : textOf(item);
  }

  private String textOf(Node node) {
    if (isEmpty(node)) {
      return "";
    }
    if (!(node instanceof ScalarNode scalar)) {
      throw wrong(node, "expected a single value");
    }
    Tag tag = scalar.getTag();
    if (!tag.startsWith(Tag.PREFIX) || tag.equals(Tag.BINARY)) {
      throw wrong(node, "the tag " + tag + " is not supported; write the value itself");
    }
    // A block scalar ends with a line break.
    return expand(scalar).replaceFirst("\n\\z", "");
  }

  private String expand(ScalarNode scalar) {
    expandedLength += scalar.getValue().length();
    if (expandedLength > YamlFile.BYTES_MAX) {
      throw wrong(
          scalar,
          "the settings exceed the limit of 1 MiB when aliases are expanded; use this value less often");
    }
    return scalar.getValue();
  }

  private static boolean isEmpty(Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getTag().equals(Tag.NULL)
          || (scalar.isPlain() && scalar.getValue().equalsIgnoreCase("null"));
    }
    return (node instanceof MappingNode mapping && mapping.getValue().isEmpty())
        || (node instanceof SequenceNode list && list.getValue().isEmpty());
  }

  private UsageException wrong(Node node, String what) {
    return new UsageException(yaml.placeOf(node) + ": " + what);
  }
}
