package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FailuresTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store(); // of the instance "a"

  @Test
  void paymentWithAnUnknownOutcome() {
    Txn payment = store.txn().when(Compare.notExists("/paid/7")).then(Op.put("/paid/7", "20 EUR"));
    test.loseNextResponse(KeyRange.prefix("/paid/"));

    assertThrows(IndeterminateException.class, payment::commit);
    assertFalse(payment.commit().succeeded()); // the retry does not pay again
    assertEquals("20 EUR", store.kv().get("/paid/7").utf8());
  }

  @Test
  void outage() {
    store.kv().put("/rate", "100");
    test.loseQuorum();
    assertThrows(NoLeaderException.class, () -> store.kv().put("/rate", "200"));
    assertEquals("100", store.kv().get("/rate", o -> o.serializable()).utf8());

    test.regainQuorum();
    assertEquals("100", store.kv().get("/rate").utf8());
  }

  @Test
  void slowFailover() {
    test.failover(Duration.ofSeconds(8));
    assertThrows(NoLeaderException.class, () -> store.kv().put("/rate", "200")); // after 5 s

    test.failover(Duration.ofSeconds(8));
    store.kv().put("/rate", "200", o -> o.timeout(Duration.ofSeconds(30))); // after 8 s
    assertEquals("200", store.kv().get("/rate").utf8());
  }

  @Test
  void compactedWatch() {
    List<WatchSignal> signals = new ArrayList<>();
    store.watch().prefix("/config/", signals::add);

    test.compactBehindWatchers(other -> other.kv().put("/config/rate", "200"));
    assertInstanceOf(WatchSignal.Compacted.class, signals.get(0)); // instead of the put
  }

  @Test
  void crashedLeader() {
    join("a");
    Candidacy next = join("b");
    test.instance("a").crash();
    assertTrue(next.leadership().isEmpty());

    test.clock().advance(Duration.ofSeconds(16)); // the session's TTL is 15 s
    assertTrue(next.leadership().isPresent());
  }

  @Test
  void staleWriteOfAFormerLeader() {
    Leadership former = join("a").leadership().orElseThrow();
    Candidacy next = join("b");
    test.instance("a").disconnect();
    test.clock().advance(Duration.ofSeconds(16));
    test.instance("a").reconnect();

    assertTrue(next.leadership().isPresent());
    assertFalse(store.txn().when(former.guard()).then(Op.put("/plan", "old")).commit().succeeded());
  }

  private Candidacy join(String name) {
    return test.instance(name).store().coordination().election("planner").join(name, new Idle());
  }

  /** Stands in for your listener. */
  private static class Idle implements CandidateListener {
    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onRevoked(LossReason reason) {}
  }
}
