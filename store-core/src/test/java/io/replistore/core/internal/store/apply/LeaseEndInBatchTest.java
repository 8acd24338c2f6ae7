package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.FailingStorage;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Leases that end in the same batch as other writes. */
class LeaseEndInBatchTest {
  private static final LeaseId ONE = LeaseId.of(1);
  private static final LeaseId TWO = LeaseId.of(2);

  private final FailingStorage storage = new FailingStorage(new InMemoryStorage());
  private final OneMember member = new OneMember(storage);

  @AfterEach
  void close() {
    member.close();
  }

  private static Command grant(LeaseId id) {
    return new Command.LeaseGrant(id, 1_000, 0);
  }

  private static Command put(String key, LeaseId lease) {
    return new Command.Put(
        new Op.Put(Bytes.utf8(key), Bytes.utf8("v"), PutOptions.DEFAULT.lease(lease)), 0);
  }

  private boolean has(String key) {
    try (ReadView view = member.store.read()) {
      return view.keyValue(Bytes.utf8(key)) != null;
    }
  }

  @Test
  void revoke_ofManyLeases_isCommittedOnce() {
    List<Command> commands = new ArrayList<>();
    for (int i = 1; i <= 50; i++) {
      commands.add(grant(LeaseId.of(i)));
      commands.add(new Command.LeaseRevoke(LeaseId.of(i)));
    }
    int before = storage.commits();

    assertThat(member.apply(commands, true)).hasOnlyElementsOfType(Outcome.Done.class);

    assertThat(storage.commits()).isEqualTo(before + 1);
    assertThat(member.leaseCount()).isZero();
  }

  @Test
  void revoke_afterItsKeysHaveChanged_deletesItsCurrentKeys() {
    member.apply(List.of(grant(ONE), grant(TWO), put("stays", ONE), put("goes", TWO)), true);

    member.apply(
        List.of(put("stays", TWO), put("goes", ONE), put("new", ONE), new Command.LeaseRevoke(ONE)),
        true);

    assertThat(has("stays")).isTrue();
    assertThat(has("goes")).isFalse();
    assertThat(has("new")).isFalse();
  }
}
