package io.replistore.gateway.auth;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.api.kv.Op;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.List;
import java.util.Optional;

/**
 * Limits what authentication holds on the heap.
 *
 * @param cacheEntriesMax the limit of remembered tokens, and separately of cached permissions
 * @param heapBytesMax the limit of the view of users and roles
 */
record AuthLimits(long cacheEntriesMax, long heapBytesMax) {
  private static final int CACHE_ENTRIES_MIN = 10_000;

  /** What a view counts for an entry besides its key and value. */
  private static final int ENTRY_BYTES = 250;

  static AuthLimits of(ReplicatedStore store) {
    long share = MonitoringExtensions.of(store.monitoring()).gatewayMemoryBytes();
    // A view may take 8/3 of the gateway's share.
    return new AuthLimits(
        Math.max(CACHE_ENTRIES_MIN, share / 1024), share > 0 ? share / 3 * 8 : Long.MAX_VALUE);
  }

  /**
   * Rejects {@code ops} if they would grow {@code users} to a limit of their view. The view would
   * end, and gateways would reject all clients, including the one that could delete users.
   */
  void requireSpace(ViewSnapshot users, List<Op> ops) {
    long entries = users.size();
    long growth = 0;
    for (Op op : ops) {
      if (op instanceof Op.Put put && put.value() != null) {
        Optional<KeyValue> old = users.get(put.key());
        entries += old.isEmpty() ? 1 : 0;
        growth += put.key().length() + put.value().length() - old.map(AuthLimits::bytes).orElse(0L);
      }
    }
    if (growth <= 0) {
      return;
    }
    long bytes = growth + users.stream().mapToLong(AuthLimits::bytes).sum();
    if (entries > ViewOptions.DEFAULT.entriesMax()
        || isNear(bytes, ViewOptions.DEFAULT.bytesMax())
        || isNear(bytes + entries * ENTRY_BYTES, heapBytesMax)) {
      throw EtcdStatus.TOO_MANY_USERS.exception();
    }
  }

  /** Leaves a margin for the auth state, and for the prefix of a namespace. */
  private static boolean isNear(long bytes, long max) {
    return bytes > max - max / 16;
  }

  private static long bytes(KeyValue entry) {
    return (long) entry.key().length() + entry.value().length();
  }
}
