package io.replistore.core.internal.store.apply;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.ReadView;

/** Updates the member table and publishes it after the commit. Apply thread only. */
final class MemberApplier {
  private final MemberTableHolder holder;

  /** Includes the changes of the current batch. */
  private MemberTable table;

  private boolean isWritten = true;

  MemberApplier(MvccStore store) {
    try (ReadView view = store.read()) {
      this.table = view.members();
    }
    this.holder = new MemberTableHolder(table);
  }

  MemberTableHolder holder() {
    return holder;
  }

  /** The cluster version at this position of the log. */
  ClusterVersion version() {
    return table.version();
  }

  /** Replaces the table with the table in {@code view}. */
  void reload(ReadView view) {
    table = view.members();
    holder.publish(table);
  }

  void begin(long number, MemberChange change, FormerRules former) {
    set(former.begin(table, number, change));
  }

  void settle(long number, boolean done) {
    set(table.settle(number, done));
  }

  private void set(MemberTable changed) {
    isWritten &= changed.isSameAs(table);
    table = changed;
  }

  /** Writes the table, if changed, to {@code writer}, which is about to be committed. */
  void writeTo(MvccWriter writer) {
    if (!isWritten) {
      writer.putMembers(table);
      isWritten = true;
    }
  }

  void publish() {
    holder.publish(table);
  }
}
