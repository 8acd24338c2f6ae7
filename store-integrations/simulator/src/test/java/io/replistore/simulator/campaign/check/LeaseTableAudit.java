package io.replistore.simulator.campaign.check;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec.Clock;
import io.replistore.core.internal.store.codec.ScheduleCodec.Due;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that the leases, deadlines, clock and attachments of one member agree. The text of a
 * defect does not change with later writes, so that {@link LeaseTables} recognizes it again.
 */
final class LeaseTableAudit {
  private final ReadView view;
  private final Map<Long, LeaseCodec.Entry> leases = new TreeMap<>();
  private final List<String> defects = new ArrayList<>();

  private LeaseTableAudit(ReadView view) {
    this.view = view;
  }

  static List<String> defects(ReadView view, LeaseTable heap) {
    LeaseTableAudit audit = new LeaseTableAudit(view);
    audit.readLeases(heap.size());
    audit.checkSchedule();
    audit.checkAttachments();
    return audit.defects;
  }

  private void readLeases(long counted) {
    StoredLeases.forEach(
        view.snapshot(),
        (id, lease) ->
            check(leases.put(id.value(), lease) == null, "both tracked and scheduled", id));
    check(counted == leases.size(), "error of the count on the heap", counted - leases.size());
  }

  private void checkSchedule() {
    Set<Due> scheduled = new HashSet<>();
    leases.forEach((id, lease) -> {
      if (lease.isScheduled()) {
        scheduled.add(Due.of(id, lease));
      }
    });
    Clock clock = Objects.requireNonNullElse(StoredLeases.clock(view.snapshot()), Clock.ZERO);
    check(
        clock.leases() == scheduled.size(),
        "error of the clock's count",
        clock.leases() - scheduled.size());
    for (byte[] row : rows('D')) {
      Due due = ScheduleCodec.due(row);
      check(scheduled.remove(due), "deadline without a lease", due);
      check(
          Arrays.compareUnsigned(row, ScheduleCodec.key(clock.head())) >= 0,
          "deadline before the head",
          due);
    }
    scheduled.forEach(due -> defects.add("missing deadline: " + due));
  }

  private void checkAttachments() {
    List<Long> attached = new ArrayList<>();
    for (byte[] row : rows('K')) {
      long id = ByteBuffer.wrap(row).getLong(1);
      Bytes key = LeaseCodec.attachedKey(row);
      IndexEntry latest = view.latest(key);
      check(leases.containsKey(id), "attachment without a lease", key);
      check(latest != null && latest.lease() == id, "stale attachment", key);
      attached.add(id);
    }
    leases.forEach((id, lease) ->
        check(
            !lease.isOfKey() || Collections.frequency(attached, id) == 1,
            "a key's lease without exactly one key",
            id));
  }

  private List<byte[]> rows(char part) {
    List<byte[]> keys = new ArrayList<>();
    try (StorageIterator row =
        view.snapshot()
            .iterator(Table.LEASES, new byte[] {(byte) part}, new byte[] {(byte) (part + 1)})) {
      for (; row.isValid(); row.next()) {
        keys.add(row.key());
      }
    }
    return keys;
  }

  private void check(boolean holds, String defect, Object subject) {
    if (!holds) {
      defects.add(defect + ": " + subject);
    }
  }
}
