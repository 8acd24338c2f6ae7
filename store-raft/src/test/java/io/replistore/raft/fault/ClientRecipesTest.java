package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The driver reports any exception as an unknown outcome, which no checker rejects. */
class ClientRecipesTest {
  @Test
  void lock_onALentLease_hasAGuardThatNamesItsKey() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      LeaseId lease = store.leases().grant(Duration.ofMinutes(1)).id();
      Session session = new ClientRecipes(store).session(lease, "locks");

      try (HeldLock held = session.lock("a").lock(Duration.ofSeconds(30))) {
        Bytes key = held.guard().range().start();

        assertThat(store.namespace("locks/").kv().get(key).find().orElseThrow().lease())
            .isEqualTo(lease);
      }
    }
  }
}
