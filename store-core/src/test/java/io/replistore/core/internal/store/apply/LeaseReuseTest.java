package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A reused lease ID denotes a new lease: commands for the earlier lease do not affect it. */
class LeaseReuseTest {
  private static final LeaseId ID = LeaseId.of(7);
  private static final Bytes KEY = Bytes.utf8("a");

  private final MvccStore store =
      new MvccStore(new InMemoryStorage(), new NoCommitListener(), 1 << 20);
  private final LeaseTable leases = readLeases();
  private final List<String> notifications = new ArrayList<>();
  private final StateMachine machine =
      new MvccStateMachine(
          MemberId.of("m"),
          store,
          leases,
          new Compactor(store, Runnable::run),
          new News(),
          Long.MAX_VALUE);

  private final class News implements LeaseListener {
    @Override
    public void onGranted(GrantedLease lease, long ttlMillis) {
      notifications.add(
          "granted " + lease.id() + " by " + lease.grantedIndex() + " for " + ttlMillis);
    }

    @Override
    public void onEnded(LeaseId id) {
      notifications.add("ended " + id);
    }

    @Override
    public void onCheckpointed(LeaseId id, long remainingMillis) {
      notifications.add("checkpointed " + id);
    }
  }

  private LeaseTable readLeases() {
    try (ReadView view = store.read()) {
      return new LeaseTable(view);
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Outcome apply(Command command) {
    LogEntry entry = new LogEntry(machine.appliedIndex() + 1, 1, command, true);
    return machine.apply(List.of(entry)).get(0);
  }

  private void grantEndAndGrantAgain() {
    apply(new Command.LeaseGrant(ID, 1000, 0)); // 1
    apply(new Command.LeaseRevoke(ID)); // 2
    apply(new Command.LeaseGrant(ID, 5000, 0)); // 3
    apply(new Command.Put(new Op.Put(KEY, KEY, PutOptions.DEFAULT.lease(ID)), 0)); // 4
  }

  @Test
  void expire_forAnEarlierGrant_isIgnored() {
    grantEndAndGrantAgain();
    notifications.clear();

    Outcome outcome = apply(new Command.LeaseExpire(List.of(new GrantedLease(ID, 1))));

    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    assertThat(stored()).isNotNull();
    assertThat(store.revision()).isEqualTo(2);
    assertThat(notifications).isEmpty();
  }

  @Test
  void expire_ofThisGrant_endsIt() {
    grantEndAndGrantAgain();

    apply(new Command.LeaseExpire(List.of(new GrantedLease(ID, 3))));

    assertThat(stored()).isNull();
    assertThat(store.revision()).isEqualTo(3);
    assertThat(notifications)
        .containsExactly(
            "granted 7 by 1 for 1000", "ended 7", "granted 7 by 3 for 5000", "ended 7");
  }

  @Test
  void checkpoint_forAnEarlierGrant_isIgnored() {
    grantEndAndGrantAgain();

    apply(new Command.LeaseCheckpoint(List.of(remaining(1, 10), remaining(3, 4000))));
    apply(new Command.LeaseCheckpoint(List.of(remaining(1, 20))));

    assertThat(stored()).isEqualTo(new LeaseCodec.Entry(5000, 4000, 3));
  }

  /** Both grants have the same index, so a command for the first could end the second. */
  @Test
  void grant_twiceInOneEntry_reportsOnlyTheLast() {
    apply(new Command.LeaseGrant(ID, 9000, 0)); // 1
    notifications.clear();

    machine.apply(
        List.of(
            together(0, new Command.LeaseRevoke(ID)),
            together(1, new Command.LeaseGrant(ID, 1000, 0)),
            together(2, new Command.LeaseRevoke(ID)),
            together(3, new Command.LeaseGrant(ID, 5000, 0))));

    assertThat(notifications).containsExactly("ended 7", "granted 7 by 2 for 5000");
  }

  private static LogEntry together(long sequence, Command command) {
    return new LogEntry(2, 1, command, new RequestId(1, sequence, 0), true);
  }

  private static Command.Remaining remaining(long grantedIndex, long millis) {
    return new Command.Remaining(new GrantedLease(ID, grantedIndex), millis);
  }

  private LeaseCodec.Entry stored() {
    return store.read(view -> StoredLeases.find(view, ID));
  }
}
