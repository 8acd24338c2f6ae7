package io.replistore.core.internal.store.apply;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import java.util.ArrayList;
import java.util.List;

/** The leases of the keys that one command puts and deletes. */
final class KeyLeases implements RequestApplier.Leases {
  /** A command that ends more leases does not list them on the heap. */
  private static final int LISTED_MAX = 1_024;

  private final MvccWriter writer;
  private final LeaseTable table;
  private final LeaseApplier leases;
  private final FormerRules former;

  /** The leases of single keys that have lost their key. */
  private final List<LeaseId> orphans = new ArrayList<>();

  /**
   * The leases that puts of this command name. All of these leases are known before its first
   * change.
   */
  private final List<LeaseId> named = new ArrayList<>();

  KeyLeases(MvccWriter writer, LeaseTable table, LeaseApplier leases, FormerRules former) {
    this.writer = writer;
    this.table = table;
    this.leases = leases;
    this.former = former;
  }

  @Override
  public boolean exists(LeaseId id) {
    named.add(id);
    return leases.get(id) != null;
  }

  @Override
  public LeaseId grantForKey(long ttlMillis) {
    LeaseId id;
    if (former.hashesLeaseIds()) {
      id = LeaseId.of(writer.hashOfNextChange());
    } else {
      // Ascending IDs keep the rows together that are written, and later expire, together.
      id = LeaseId.of(writer.numberOfNextChange());
      table.expectGrantsFrom(writer, id);
    }
    while (leases.get(id) != null) {
      id = LeaseId.of(id.value() % Long.MAX_VALUE + 1);
    }
    leases.grantForKey(id, ttlMillis);
    return id;
  }

  @Override
  public void onAttached(LeaseId id) {
    LeaseCodec.Entry lease = leases.get(id);
    if (lease != null && lease.isOfKey()) {
      table.put(writer, id, lease.shared());
    }
  }

  @Override
  public long ttlToRecord(LeaseId id) {
    LeaseCodec.Entry lease = id.isNone() || former.omitsTtls() ? null : leases.get(id);
    return lease == null ? 0 : lease.ttlMillis();
  }

  /** See {@link MvccWriter#whenDetached}. */
  void onDetached(long lease) {
    LeaseId id = LeaseId.of(lease);
    if (!isOfKey(id)) {
      return;
    }
    if (orphans.size() < LISTED_MAX || named.contains(id) || !table.removeUnlisted(writer, id)) {
      orphans.add(id);
    }
  }

  /** Ends the leases that have lost their key, unless a later put has taken them over. */
  void endOrphans() {
    if (orphans.size() >= LISTED_MAX) {
      leases.endUnlisted();
    }
    for (LeaseId id : orphans) {
      if (isOfKey(id)) {
        leases.remove(id);
      }
    }
  }

  private boolean isOfKey(LeaseId id) {
    LeaseCodec.Entry lease = leases.get(id);
    return lease != null && lease.isOfKey();
  }
}
