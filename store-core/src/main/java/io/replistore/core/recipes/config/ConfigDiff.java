package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.recipes.view.DiffableSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How two versions of a configuration differ, in the order of the names. */
record ConfigDiff(List<Edit> edits) {
  static final ConfigDiff NONE = new ConfigDiff(List.of());

  /** Three lengths and two flags. */
  static final int BYTES_PER_EDIT = 14;

  record Edit(Bytes name, Optional<Bytes> before, Optional<Bytes> after) {}

  /** Two snapshots of a view share what has not changed, which is not visited. */
  static ConfigDiff between(StoredValues before, StoredValues after) {
    ViewSnapshot old = before.snapshot();
    if (old == null || !(after.snapshot() instanceof DiffableSnapshot now)) {
      return between(before.content(), after.content());
    }
    Stream<Bytes> names =
        now.changesFrom(old).stream()
            .map(change -> ConfigContent.name(after.prefix(), change.key()));
    return of(names, before.content(), after.content());
  }

  static ConfigDiff between(ConfigContent before, ConfigContent after) {
    Set<Bytes> names = new TreeSet<>(before.values().keySet());
    names.addAll(after.values().keySet());
    return of(names.stream(), before, after);
  }

  private static ConfigDiff of(Stream<Bytes> names, ConfigContent before, ConfigContent after) {
    return new ConfigDiff(
        names
            .filter(name -> !name.isEmpty())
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
