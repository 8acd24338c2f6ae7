package io.replistore.core.internal.recipes.number;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.GetResult;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.number.NumberCell.Seen;
import io.replistore.core.internal.recipes.runtime.EventWait;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;

/** Finds the first change of a key after a known version, using the history. */
record NextChange(RecipeStore store, Bytes key, Ticker ticker) {
  /** The change is already applied on this member, so only watch delivery takes time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The entry after the first change following {@code seen}, as a watcher receives it; empty if the
   * key is unchanged.
   *
   * @throws UnavailableException if that part of the history is compacted or unreadable
   */
  Optional<KeyValue> after(Seen seen) {
    GetResult now = store.kv().get(key);
    if (now.find().equals(seen.entry())) {
      return Optional.empty();
    }
    Optional<KeyValue> next = now.find().filter(entry -> follows(seen, entry));
    return next.isPresent() ? next : Optional.of(firstInHistory(seen));
  }

  private static boolean follows(Seen seen, KeyValue now) {
    return seen.entry()
        .filter(then ->
            then.createRevision().equals(now.createRevision())
                && then.version() + 1 == now.version())
        .isPresent();
  }

  private KeyValue firstInHistory(Seen seen) {
    return EventWait.firstEvent(
            store, key, seen.asOf(), any -> true, Deadline.after(TIMEOUT, ticker))
        .map(Event::keyValue)
        .orElseThrow(
            () -> new UnavailableException("the history of the key is no longer readable"));
  }
}
