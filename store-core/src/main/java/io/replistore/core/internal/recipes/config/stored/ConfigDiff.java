package io.replistore.core.internal.recipes.config.stored;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.internal.recipes.view.DiffableSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How two versions of a configuration differ, in the order of the names. */
public record ConfigDiff(List<Edit> edits) {
  public static final ConfigDiff NONE = new ConfigDiff(List.of());

  /** Three lengths and two flags. */
  static final int BYTES_PER_EDIT = 14;

  /** Replaces the flag of an old value that had a lease. To 0.5.0, every flag but 0 is true. */
  private static final int LEASED = 2;

  public record Edit(
      Bytes name, Optional<Bytes> before, boolean wasLeased, Optional<Bytes> after) {}

  /** Two snapshots of a view share what has not changed, which is not visited. */
  public static ConfigDiff between(StoredValues before, StoredValues after) {
    ViewSnapshot old = before.snapshot();
    if (old == null || !(after.snapshot() instanceof DiffableSnapshot now)) {
      return between(before.content(), after.content());
    }
    Stream<Bytes> names =
        now.changesFrom(old).stream()
            .map(change -> ConfigContent.name(after.prefix(), change.key()));
    return of(names, before.content(), after.content());
  }

  public static ConfigDiff between(ConfigContent before, ConfigContent after) {
    Set<Bytes> names = new TreeSet<>(before.values().keySet());
    names.addAll(after.values().keySet());
    return of(names.stream(), before, after);
  }

  private static ConfigDiff of(Stream<Bytes> names, ConfigContent before, ConfigContent after) {
    return new ConfigDiff(
        names
            .filter(name -> !name.isEmpty())
            .map(name ->
                new Edit(
                    name, value(before, name), before.isLeased().test(name), value(after, name)))
            .filter(edit -> !edit.before().equals(edit.after()))
            .toList());
  }

  private static Optional<Bytes> value(ConfigContent content, Bytes name) {
    return Optional.ofNullable(content.values().get(name));
  }

  public ConfigContent undo(ConfigContent after) {
    Map<Bytes, Optional<Bytes>> old = new HashMap<>();
    Map<Bytes, Boolean> leased = new HashMap<>();
    for (Edit edit : edits) {
      old.put(edit.name(), edit.before());
      leased.put(edit.name(), edit.wasLeased());
    }
    Predicate<Bytes> stillLeased = after.isLeased();
    return new ConfigContent(
        after.with(old).values(), name -> leased.getOrDefault(name, stillLeased.test(name)));
  }

  public List<ConfigChange.Edit> describe() {
    return edits.stream()
        .map(edit -> new ConfigChange.Edit(edit.name().utf8(), edit.before(), edit.after()))
        .toList();
  }

  public Bytes encode(Fields.Layout layout) {
    Fields out = new Fields(layout);
    for (Edit edit : edits) {
      out.add(edit.name());
      if (edit.wasLeased()) {
        out.addByte(LEASED).add(edit.before().orElseThrow());
      } else {
        out.add(edit.before());
      }
      out.add(edit.after());
    }
    return out.toBytes();
  }

  public static Optional<ConfigDiff> decode(Bytes stored) {
    return Fields.decode(
        stored,
        in -> {
          List<Edit> edits = new ArrayList<>();
          while (in.hasRemaining()) {
            Bytes name = Fields.read(in);
            boolean wasLeased = in.get(in.position()) == LEASED;
            edits.add(new Edit(name, Fields.readOptional(in), wasLeased, Fields.readOptional(in)));
          }
          return new ConfigDiff(edits);
        });
  }
}
