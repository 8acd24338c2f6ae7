package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** How two versions of a configuration differ, in the order of the names. */
record ConfigDiff(List<Edit> edits) {
  static final ConfigDiff NONE = new ConfigDiff(List.of());

  /** Three lengths and two flags. */
  private static final int BYTES_PER_EDIT = 14;

  record Edit(Bytes name, Optional<Bytes> before, Optional<Bytes> after) {}

  static ConfigDiff between(ConfigContent before, ConfigContent after) {
    Set<Bytes> names = new TreeSet<>(before.values().keySet());
    names.addAll(after.values().keySet());
    names.remove(Bytes.empty());
    return new ConfigDiff(
        names.stream()
            .map(name -> new Edit(name, value(before, name), value(after, name)))
            .filter(edit -> !edit.before().equals(edit.after()))
            .toList());
  }

  private static Optional<Bytes> value(ConfigContent content, Bytes name) {
    return Optional.ofNullable(content.values().get(name));
  }

  ConfigContent undo(ConfigContent after) {
    return after.with(
        edits.stream().collect(Collectors.toMap(Edit::name, Edit::before, (a, b) -> b)));
  }

  /** The size of the encoded edits. */
  long bytes() {
    long bytes = 0;
    for (Edit edit : edits) {
      bytes += BYTES_PER_EDIT + edit.name().length();
      bytes += edit.before().map(Bytes::length).orElse(0);
      bytes += edit.after().map(Bytes::length).orElse(0);
    }
    return bytes;
  }

  List<ConfigChange.Edit> describe() {
    return edits.stream()
        .map(edit -> new ConfigChange.Edit(edit.name().utf8(), edit.before(), edit.after()))
        .toList();
  }

  Bytes encode() {
    Fields out = new Fields();
    edits.forEach(edit -> out.add(edit.name()).add(edit.before()).add(edit.after()));
    return out.toBytes();
  }

  static Optional<ConfigDiff> decode(Bytes stored) {
    return Fields.decode(
        stored,
        in -> {
          List<Edit> edits = new ArrayList<>();
          while (in.hasRemaining()) {
            edits.add(new Edit(Fields.read(in), Fields.readOptional(in), Fields.readOptional(in)));
          }
          return new ConfigDiff(edits);
        });
  }
}
