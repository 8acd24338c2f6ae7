package io.replistore.junit5;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeResult;

/** Describes the state of a store, to diagnose a failed test. */
final class StoreReport {
  private static final int ENTRIES_SHOWN_MAX = 100;

  private StoreReport() {}

  /** Reports the local state of the member; needs no leader, and does not wait. */
  static String of(ReplicatedStore store) {
    StringBuilder text = new StringBuilder();
    try {
      StoreStatus status = store.status();
      text.append(describe(status));
      RangeResult found =
          store.kv().range(KeyRange.all(), o -> o.serializable().limit(ENTRIES_SHOWN_MAX));
      found.keyValues().forEach(entry -> text.append("    ").append(describe(entry)));
      if (found.more()) {
        text.append("    and ").append(found.count() - ENTRIES_SHOWN_MAX).append(" more\n");
      }
    } catch (StoreException e) {
      text.append("  ").append(e).append('\n');
    }
    return text.toString();
  }

  private static String describe(StoreStatus status) {
    String leader = status.leader().map(MemberId::name).orElse("unknown");
    return "  "
        + status.role()
        + (", leader " + leader)
        + (", term " + status.term())
        + (", revision " + status.revision())
        + (", applied " + status.appliedIndex())
        + status.failure().map(failure -> ", failed: " + failure).orElse("")
        + "\n";
  }

  private static String describe(KeyValue entry) {
    return entry.key()
        + " = "
        + entry.value()
        + (" (revision " + entry.modRevision())
        + (entry.lease().isNone() ? "" : ", lease " + entry.lease())
        + ")\n";
  }
}
