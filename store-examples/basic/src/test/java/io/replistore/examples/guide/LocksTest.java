package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.Watcher;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The samples of locks in docs/guide/locks.md. */
class LocksTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  private static boolean sendBill(ReplicatedStore store) {
    FencedLock lock = store.coordination().lock("billing");
    try (HeldLock held = lock.lock(Duration.ofSeconds(5))) {
      // Commits only while this instance holds the lock, even after a long GC pause.
      return store.txn().when(held.guard()).then(Op.put("/bills/42", "sent")).commit().succeeded();
    }
  }

  @Test
  void commitsAndReleases() {
    assertTrue(sendBill(store));

    assertEquals("sent", store.kv().get("/bills/42").utf8());
    assertTrue(store.coordination().lock("billing").tryLock().isPresent());
  }

  @Test
  void releasesAfterALostResponse() {
    test.loseNextResponse(KeyRange.prefix("/bills/"));

    assertThrows(IndeterminateException.class, () -> sendBill(store));

    assertEquals("sent", store.kv().get("/bills/42").utf8());
    assertTrue(store.coordination().lock("billing").tryLock().isPresent());
  }

  @Test
  void releasesAfterAnOutage() {
    Watcher fault = store.watch().prefix("/bills/", signal -> test.loseQuorum());
    assertTrue(sendBill(store));
    fault.close();

    test.regainQuorum();
    test.clock().advance(Duration.ofSeconds(5));

    assertTrue(test.instance("b").store().coordination().lock("billing").tryLock().isPresent());
  }

  @Test
  void formerHolderCannotWrite() {
    HeldLock held = store.coordination().lock("billing").tryLock().orElseThrow();
    FencedLock other = test.instance("b").store().coordination().lock("billing");
    assertTrue(other.tryLock().isEmpty());

    test.instance("a").disconnect();
    test.clock().advance(Duration.ofSeconds(16)); // the session expires
    test.instance("a").reconnect();

    assertTrue(other.tryLock().isPresent());
    assertFalse(store.txn().when(held.guard()).then(Op.put("/bills/42", "x")).commit().succeeded());
  }
}
