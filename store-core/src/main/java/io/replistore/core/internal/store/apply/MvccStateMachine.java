package io.replistore.core.internal.store.apply;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.JumpTarget;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.dedup.OutcomeTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The state machine over a multi-version store. See {@link StateMachine} for the contract. */
public final class MvccStateMachine implements StateMachine {
  private final MemberId self;
  private final MvccStore store;
  private final LeaseTable leases;
  private final LeaseReports leaseReports;
  private final MemberApplier members;
  private final Deduplicator deduplicator;
  private final Compactor compactor;
  private final long responseBytesMax;

  private volatile long appliedIndex;
  private volatile long appliedTerm;

  /**
   * A state machine that resumes from the current state of {@code store}.
   *
   * @param responseBytesMax the size limit for all responses of a batch
   */
  public MvccStateMachine(
      MemberId self,
      MvccStore store,
      LeaseTable leases,
      Compactor compactor,
      LeaseListener leaseListener,
      long responseBytesMax) {
    this(
        self, store, leases, compactor, leaseListener, responseBytesMax, OutcomeTable.OUTCOMES_MAX);
  }

  /** For tests: remembers {@code outcomesMax} outcomes. */
  MvccStateMachine(
      MemberId self,
      MvccStore store,
      LeaseTable leases,
      Compactor compactor,
      LeaseListener leaseListener,
      long responseBytesMax,
      int outcomesMax) {
    this.self = self;
    this.store = store;
    this.leases = leases;
    this.leaseReports = new LeaseReports(leases, leaseListener);
    this.members = new MemberApplier(store);
    this.deduplicator = new Deduplicator(store, new ResponseReplayer(self, store), outcomesMax);
    this.compactor = compactor;
    this.responseBytesMax = responseBytesMax;
    resumeAt(store.meta());
  }

  private void resumeAt(StoreMeta meta) {
    appliedIndex = meta.appliedIndex();
    appliedTerm = meta.appliedTerm();
  }

  public MemberTableHolder members() {
    return members.holder();
  }

  @Override
  public long appliedIndex() {
    return appliedIndex;
  }

  @Override
  public long appliedTerm() {
    return appliedTerm;
  }

  @Override
  public void skip(long index, long term) {
    appliedTerm = term;
    appliedIndex = index;
  }

  @Override
  public List<Outcome> apply(List<LogEntry> entries) {
    if (store.meta().isJumpPending() && !entries.isEmpty()) {
      store.jumpTo(JumpTarget.at(store.meta().jump(), entries.getFirst().term(), store.revision()));
    }
    List<Outcome> outcomes = new ArrayList<>(entries.size());
    BatchResponseLimit responses = new BatchResponseLimit(responseBytesMax);
    MvccWriter writer = store.newWriter();
    try {
      for (int i = 0; i < entries.size(); i++) {
        LogEntry entry = entries.get(i);
        boolean isFull = writer.mustCommit() || leases.isFull();
        if ((isFull || readsCommitted(entry, writer)) && commitChanges(writer)) {
          writer.close();
          writer = store.newWriter();
          if (i > 0 && entries.get(i - 1).index() < entry.index()) {
            leaseReports.publish(); // A batch of ticks can end very many leases.
          }
        }
        CommandApplier applier =
            new CommandApplier(self, writer, leases, leaseReports, members, entry);
        outcomes.add(responses.fit(deduplicator.apply(entry, writer, applier::apply)));
        writer.endRequest();
        if (i + 1 == entries.size() || entries.get(i + 1).index() > entry.index()) {
          // After a commit in mid-entry the entry counts as unapplied, so all its commands may be
          // replayed.
          skip(entry.index(), entry.term());
        }
      }
      commitChanges(writer);
    } finally {
      writer.close();
    }
    leaseReports.publish();
    members.publish();
    compactor.start();
    return outcomes;
  }

  /** Commits the pending changes and returns whether there were any. */
  private boolean commitChanges(MvccWriter writer) {
    deduplicator.writeTo(writer);
    members.writeTo(writer);
    leases.writeTo(writer);
    if (writer.isEmpty()) {
      return false;
    }
    writer.commit(appliedIndex, appliedTerm);
    return true;
  }

  /**
   * Whether the entry reads tables or history that do not include the uncommitted changes of {@code
   * writer}.
   */
  private boolean readsCommitted(LogEntry entry, MvccWriter writer) {
    return deduplicator.willReplay(entry) || readsCommitted(entry.command(), writer);
  }

  private static boolean readsCommitted(Command command, MvccWriter writer) {
    return switch (command) {
      case Command.Conditional(var condition, var write) ->
          condition.leases().stream().anyMatch(writer::hasMovedKeys)
              || readsCommitted(write, writer);
      case Command.Txn txn -> readsPast(txn.request());
      case Command.Compact _, Command.LeaseTick _ -> true;
      case Command.LeaseRenew renew -> renew.ids().stream().anyMatch(writer::hasMovedKeys);
      case Command.LeaseRevoke revoke -> writer.hasMovedKeys(revoke.id());
      case Command.LeaseExpire expire ->
          expire.leases().stream().anyMatch(lease -> writer.hasMovedKeys(lease.id()));
      case Command.Put _,
          Command.Delete _,
          Command.LeaseGrant _,
          Command.LeaseCheckpoint _,
          Command.BeginMemberChange _,
          Command.SettleMemberChange _ ->
          false;
    };
  }

  private static boolean readsPast(TxnRequest request) {
    return request.success().stream().anyMatch(MvccStateMachine::readsPast)
        || request.failure().stream().anyMatch(MvccStateMachine::readsPast);
  }

  private static boolean readsPast(Op op) {
    return switch (op) {
      case Op.Range range -> range.options().read().atRevision().isPresent();
      case Op.Nested nested -> readsPast(nested.request());
      case Op.Put _, Op.Delete _ -> false;
    };
  }

  @Override
  public void flush() {
    store.flush();
  }

  @Override
  public void saveSnapshot(Path directory) {
    // Entries that changed nothing are not committed individually, but a snapshot must cover those
    // entries.
    try (MvccWriter writer = store.newWriter()) {
      writer.commit(appliedIndex, appliedTerm);
    }
    store.checkpoint(directory);
  }

  @Override
  public void verifySnapshot(Path directory) {
    store.verify(directory);
  }

  @Override
  public void loadSnapshot(Path directory) {
    reloadAfter(() -> store.restore(directory));
  }

  /** Continues from the state that {@code replacement} puts into the store. */
  public void reloadAfter(Runnable replacement) {
    compactor.pause();
    try {
      replacement.run();
      try (ReadView view = store.read()) {
        leases.reload(view);
        deduplicator.reload(view);
        members.reload(view);
      }
      resumeAt(store.meta());
    } finally {
      compactor.resume();
    }
  }
}
