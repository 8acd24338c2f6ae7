package io.replistore.core.recipes.queue;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.core.time.Deadline;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A listing of a queue at one revision. With millions of items it can outlast a call's timeout; the
 * next call then resumes it. Not thread-safe.
 */
final class QueueScan {
  private final QueueStorage storage;
  private final Revision revision;
  private final QueueIndex index;
  private final long nanos;
  private final Iterator<KeyValue> entries;

  /** Does not read yet. */
  QueueScan(QueueStorage storage, Revision revision) {
    this.storage = storage;
    this.revision = revision;
    this.index = storage.newIndex();
    this.nanos = storage.ticker().nanos();
    QueueKeys keys = storage.keys();
    this.entries =
        Stream.concat(
                stream(keys.claimsAndItems()).takeWhile(entry -> !index.isBeyondSpace(entry.key())),
                stream(keys.line()))
            .iterator();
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
