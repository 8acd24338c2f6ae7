package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.lease.LeaseId;
import io.replistore.history.LockHistory.Directory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The holders of locks and elections according to the log: the oldest key of each directory. */
final class Owners implements RevisionVisitor {
  /**
   * A period with one owner and one proclaimed value.
   *
   * @param key null if there was no owner
   * @param lease the lease of the key
   * @param untilExclusive the revision at which the period ended
   */
  record Reign(Bytes key, long token, LeaseId lease, Bytes value, long from, long untilExclusive) {
    Reign until(long revision) {
      return new Reign(key, token, lease, value, from, revision);
    }
  }

  private final Set<Directory> directories;
  private final Map<Directory, List<Reign>> reigns = new HashMap<>();
  private boolean changed = true;

  Owners(Set<Directory> directories) {
    this.directories = directories;
    for (Directory directory : directories) {
      reigns.put(directory, new ArrayList<>());
    }
  }

  @Override
  public void beforeChange(Change change, State before) {
    changed |=
        change.events().stream().anyMatch(e -> e.keyValue().keyUtf8().startsWith(LockHistory.ROOT));
  }

  @Override
  public void afterRevision(long revision, State after) {
    if (!changed) {
      return;
    }
    changed = false;
    for (Directory directory : directories) {
      KeyValue first =
          after.range(KeyRange.prefix(directory.prefix())).values().stream()
              .min(Comparator.comparing(KeyValue::createRevision))
              .orElse(null);
      note(reigns.get(directory), revision, first);
    }
  }

  private static void note(List<Reign> list, long revision, KeyValue owner) {
    Reign now =
        owner == null
            ? new Reign(null, 0, LeaseId.NONE, Bytes.empty(), revision, Long.MAX_VALUE)
            : new Reign(
                owner.key(),
                owner.createRevision().value(),
                owner.lease(),
                owner.value(),
                revision,
                Long.MAX_VALUE);
    if (list.isEmpty()) {
      list.add(now);
      return;
    }
    Reign last = list.get(list.size() - 1);
    if (!Objects.equals(last.key(), now.key())
        || last.token() != now.token()
        || !last.value().equals(now.value())) {
      list.set(list.size() - 1, last.until(revision));
      list.add(now);
    }
  }

  List<Reign> of(Directory directory) {
    return reigns.get(directory);
  }
}
