package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import java.time.Duration;
import java.util.List;

/** Lets a lease expire, and checks that its key is deleted. */
final class Expiry {
  private static final Duration TTL = Duration.ofMillis(1500);
  private static final Bytes KEY = Bytes.utf8("/demo/live");

  private final ReplicatedStore store;
  private final Narrator narrator;

  Expiry(ReplicatedStore store, Narrator narrator) {
    this.store = store;
    this.narrator = narrator;
  }

  /** Returns the resulting writes; the last one is the deletion on expiry. */
  List<Change> show(EventLog log) {
    long granted = System.nanoTime(); // before the request, since the response may be slow
    // One write grants the lease and attaches the key, so the lease cannot expire in between.
    Revision put = store.kv().put(KEY, Bytes.utf8("up"), o -> o.ttl(TTL)).revision();
    List<Event> events = log.awaitRevision(put.next());
    long lived = System.nanoTime() - granted;
    Event last = events.getLast();
    NotSoException.unless(
        last.type() == Event.Type.DELETE && last.key().equals(KEY),
        "the watcher saw no delete of the key on the lease");
    NotSoException.unless(lived >= TTL.toNanos(), "the lease expired early");
    NotSoException.unless(!store.kv().get(KEY).exists(), "the key outlived its lease");
    narrator.tell(
        "lease",
        lived,
        "a lease of %d ms expired; the watcher saw %s deleted",
        TTL.toMillis(),
        KEY);
    return List.of(Change.put(KEY, put), new Change(Event.Type.DELETE, KEY, last.revision()));
  }
}
