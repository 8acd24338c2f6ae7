package io.replistore.core.internal.recipes.queue;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The places of the consumers and workers of all processes. They only decide who tries to claim an
 * item first, so a stale place delays items and does no other harm. Not thread-safe.
 */
final class Line {
  private final Map<String, Revision> created = new HashMap<>();
  private final TreeMap<Revision, String> consumers = new TreeMap<>();

  /** The places that a claim in flight will delete. */
  private final Set<String> leaving = new HashSet<>();

  /** The instance of each worker's place. */
  private final Map<String, String> workers = new HashMap<>();

  private Set<String> instances = Set.of();

  /** Only the place of a worker has a value, which is the name of its instance. */
  void add(String place, KeyValue entry) {
    if (entry.value().isEmpty()) {
      created.put(place, entry.createRevision());
      consumers.put(entry.createRevision(), place);
    } else {
      workers.put(place, entry.valueUtf8());
      instances = new HashSet<>(workers.values());
    }
  }

  void remove(String place) {
    leaving.remove(place);
    Revision since = created.remove(place);
    if (since != null) {
      consumers.remove(since, place);
    } else if (workers.remove(place) != null) {
      instances = new HashSet<>(workers.values());
    }
  }

  /** The consumer at {@code place} was assigned an item, or has failed to claim that. */
  void setLeaving(String place, boolean isLeaving) {
    if (isLeaving && created.containsKey(place)) {
      leaving.add(place);
    } else {
      leaving.remove(place);
    }
  }

  /** The places of the waiting consumers, longest-waiting first. */
  Iterator<String> consumers() {
    return consumers.values().stream().filter(place -> !leaving.contains(place)).iterator();
  }

  /** Whether there is a place that does not start with {@code prefix}. */
  boolean hasOtherThan(String prefix) {
    return !consumers.isEmpty()
        || workers.keySet().stream().anyMatch(place -> !place.startsWith(prefix));
  }

  boolean hasWorkerOutside(String instance) {
    return instances.size() > (instances.contains(instance) ? 1 : 0);
  }

  /**
   * How many instances may try to claim {@code item} before {@code instance}. All processes compute
   * the same order, by rendezvous hashing. It rotates with each delivery, so that a retry goes to
   * another instance. An instance without a place is the last.
   */
  int rank(String instance, Item item) {
    if (!instances.contains(instance)) {
      return instances.size();
    }
    long own = score(instance, item);
    int ahead = 0;
    for (String other : instances) {
      ahead += score(other, item) > own ? 1 : 0;
    }
    return Math.floorMod(ahead - item.deliveries().charged(), instances.size());
  }

  /** Java specifies {@link String#hashCode}, so it is the same in every JVM. */
  private static long score(String instance, Item item) {
    long hash =
        (instance.hashCode() * 0x9E3779B97F4A7C15L + item.id().hashCode()) * 0xBF58476D1CE4E5B9L;
    return (hash ^ (hash >>> 31)) * 0x94D049BB133111EBL;
  }
}
