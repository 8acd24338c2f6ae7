package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.recipes.config.stored.Authorship;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.ConfigDiff;
import io.replistore.core.internal.recipes.config.stored.HistoryHead;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The versions of a configuration that can be restored.
 *
 * @param steps newest first. The first is {@code now}, even if no view has recorded that yet
 */
record ConfigHistory(StoredValues now, List<Step> steps) {
  record Step(Revision revision, Authorship author, ConfigDiff diff) {
    ConfigChange describe() {
      return new ConfigChange(
          revision, author.time(), author.instance(), author.user(), diff.describe());
    }
  }

  /** Combines {@code stored}, the keys of the history, with values that were read after them. */
  static ConfigHistory of(
      KeyValueStore kv, HistoryKeys keys, List<KeyValue> stored, StoredValues now) {
    Map<Bytes, KeyValue> byKey =
        stored.stream().collect(Collectors.toMap(KeyValue::key, one -> one));
    HistoryHead head = keys.headIn(stored).flatMap(HistoryHead::decode).orElse(null);
    ConfigContent recorded = head == null ? null : contentOf(kv, keys, head, now).orElse(null);
    if (head == null || recorded == null) {
      return new ConfigHistory(
          now,
          now.entries().isEmpty()
              ? List.of()
              : List.of(new Step(now.newestPut(), Authorship.UNKNOWN, ConfigDiff.NONE)));
    }
    List<Step> steps = new ArrayList<>();
    ConfigDiff unrecorded = ConfigDiff.between(recorded, now.content());
    if (!unrecorded.edits().isEmpty()) {
      Revision revision = head.next(unrecorded, 0, now, Authorship.UNKNOWN).revision();
      steps.add(new Step(revision, Authorship.UNKNOWN, unrecorded));
    }
    for (int i = head.versions().size() - 1; i >= 0; i--) {
      HistoryHead.Version version = head.versions().get(i);
      Optional<ConfigDiff> diff =
          Optional.ofNullable(byKey.get(keys.diff(version.revision())))
              .map(KeyValue::value)
              .flatMap(ConfigDiff::decode);
      steps.add(new Step(version.revision(), version.author(), diff.orElse(ConfigDiff.NONE)));
      if (diff.isEmpty()) {
        break;
      }
    }
    return new ConfigHistory(now, steps);
  }

  private static Optional<ConfigContent> contentOf(
      KeyValueStore kv, HistoryKeys keys, HistoryHead head, StoredValues now) {
    Optional<ConfigContent> known =
        Optional.of(now.content()).filter(head::endsWith).or(head::copiedContent);
    if (known.isPresent()) {
      return known;
    }
    try {
      RangeResult old = kv.range(keys.values(), o -> o.serializable().atRevision(head.seenAt()));
      return Optional.of(ConfigContent.of(keys.prefix(), old.keyValues())).filter(head::endsWith);
    } catch (CompactedException e) {
      return Optional.empty();
    }
  }

  Revision latest() {
    return steps.isEmpty() ? Revision.ZERO : steps.getFirst().revision();
  }

  /**
   * The version that a view uses; the revision at which it read that, if it is no longer listed.
   */
  Revision versionOf(ValidContent<?> valid) {
    if (valid.content().named().equals(now.content().named())) {
      return latest();
    }
    return versionAt(valid.version().revision());
  }

  Revision versionAt(Revision read) {
    return steps.stream()
        .map(Step::revision)
        .filter(one -> !one.isAfter(read))
        .findFirst()
        .orElse(read);
  }

  /**
   * The values after a revert to the version at {@code revision}. A value that had a lease would
   * never expire, so it is not restored.
   */
  ConfigContent revertedTo(Revision revision) {
    ConfigContent content = now.content();
    for (Step step : steps) {
      if (step.revision().equals(revision)) {
        return content.with(
            ConfigDiff.between(content, now.content()).edits().stream()
                .filter(ConfigDiff.Edit::wasLeased)
                .collect(Collectors.toMap(ConfigDiff.Edit::name, edit -> Optional.empty())));
      }
      content = step.diff().undo(content);
    }
    throw new InvalidArgumentException(
        "revision",
        revision.toString(),
        "must be one that the history of the configuration under " + now.prefix() + " lists");
  }
}
