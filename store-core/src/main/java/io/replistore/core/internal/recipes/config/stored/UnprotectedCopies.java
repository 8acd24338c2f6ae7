package io.replistore.core.internal.recipes.config.stored;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * The last valid values as releases up to 0.5.0 keep them, under {@code /coordination/config/}.
 * Most clients may write these keys, so a copy counts only where one of those releases can have run
 * last: in their backups, and after an upgrade from them.
 */
public record UnprotectedCopies(HistoryKeys keys) {
  public KeyRange all() {
    return RecipeKind.CONFIG.keys(keys.name()).all();
  }

  /**
   * Whether an old release may have written a copy. 0.5.0 always begins a binary history. 0.4.0
   * records none, so it can also have followed a text history, after a rollback. So the copy also
   * counts if the history lacks the last validated change, as it does after each one by 0.4.0. A
   * later release can leave the same gap, such as with a change that alters no value.
   *
   * @param history the configuration's history
   */
  public boolean areTrusted(StoredValues rejected, List<KeyValue> history) {
    Bytes textHead = keys.head(Fields.Layout.TEXT);
    return keys.headIn(history).filter(head -> head.key().equals(textHead)).isEmpty()
        || isMissing(rejected.modRevision(keys.prefix()), versionsIn(history));
  }

  /** A history is bounded, so it does not lack a change from before its oldest version. */
  private static boolean isMissing(Revision change, List<Revision> listed) {
    return !listed.contains(change) && listed.stream().anyMatch(change::isAfter);
  }

  /**
   * Whether the history lacks a put after the versions that it knows to be valid. That happens
   * while no view is open. Otherwise no copy can be newer than these versions.
   */
  public boolean mayBeNewer(StoredValues rejected, List<KeyValue> history, Stream<Revision> known) {
    return known.map(rejected::intermediatePuts).noneMatch(versionsIn(history)::containsAll);
  }

  private List<Revision> versionsIn(List<KeyValue> history) {
    return keys.headIn(history).flatMap(HistoryHead::decode).stream()
        .flatMap(head -> head.versions().stream())
        .map(HistoryHead.Version::revision)
        .toList();
  }
}
