package io.replistore.core.recipes.queue;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.core.recipes.queue.QueueIndex.Item;
import io.replistore.core.time.Deadline;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A listing of the head of a queue at one revision. A long one can outlast a call's timeout; the
 * next call then resumes it. Not thread-safe.
 */
final class QueueScan {
  private final QueueStorage storage;
  private final Revision revision;
  private final QueueIndex index;
  private final long nanos;
  private final Iterator<KeyValue> entries;
  private final int wanted;
  private final @Nullable Item lastTaken;

  /** The listing continues until it has all items up to this one; null until there are enough. */
  private @Nullable Item lastWanted;

  /**
   * Does not read yet.
   *
   * @param wanted how many claimable items are enough
   * @param lastTaken listed in any case, so that a lost claim can be told from a completed one
   */
  QueueScan(QueueStorage storage, Revision revision, int wanted, @Nullable Item lastTaken) {
    this.wanted = wanted;
    this.lastTaken = lastTaken;
    this.storage = storage;
    this.revision = revision;
    this.index = storage.newIndex();
    this.nanos = storage.ticker().nanos();
    index.endDelays(storage.ticker().epochMillis(), nanos);
    QueueKeys keys = storage.keys();
    this.entries =
        Stream.concat(
                stream(keys.claimsAndItems()).takeWhile(entry -> !isEnd(entry)),
                stream(keys.line()))
            .iterator();
  }

  private boolean isEnd(KeyValue next) {
    if (lastWanted == null) {
      lastWanted = index.lastOnceThereAre(wanted, lastTaken);
    }
    return index.endBefore(next, lastWanted);
  }

  private Stream<KeyValue> stream(KeyRange range) {
    return storage.store().kv().stream(range, o -> o.serializable().atRevision(revision));
  }

  /** Reads the rest; false if {@code end} comes first. */
  boolean resume(Optional<Deadline> end) {
    while (entries.hasNext()) {
      if (end.filter(Deadline::isOver).isPresent()) {
        return false;
      }
      index.put(entries.next(), nanos);
    }
    return true;
  }

  Revision revision() {
    return revision;
  }

  QueueIndex index() {
    return index;
  }
}
