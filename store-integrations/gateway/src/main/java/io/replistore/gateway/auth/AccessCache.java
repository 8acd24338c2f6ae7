package io.replistore.gateway.auth;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The permissions of recent users. Each has a copy of its roles' ranges, so those are counted. */
final class AccessCache {
  private final Map<String, Access> byUser = new ConcurrentHashMap<>();
  private final long entriesMax;
  private long entries;

  AccessCache(long entriesMax) {
    this.entriesMax = entriesMax;
  }

  /** An empty cache with the same limit. */
  AccessCache emptyCopy() {
    return new AccessCache(entriesMax);
  }

  @Nullable Access get(String user) {
    return byUser.get(user);
  }

  /** Adds {@code access}, which counts as {@code weight} entries. A full cache is cleared first. */
  synchronized void put(String user, Access access, int weight) {
    if (entries + weight > entriesMax) {
      byUser.clear();
      entries = 0;
    }
    if (byUser.put(user, access) == null) {
      entries += weight;
    }
  }
}
