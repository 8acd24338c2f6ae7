package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LimitsTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  private final ConfigView<Limits> limits = Limits.open(store);

  @Test
  void followsAChange() {
    assertEquals(100, limits.value().rate());

    Revision changed = limits.change(edit -> edit.put("rate", "200")).revision();
    limits.await(changed).join();

    assertEquals(200, limits.value().rate());
  }

  @Test
  void formerHolderCannotChangeTheRate() {
    HeldLock held = store.coordination().lock("tuning").tryLock().orElseThrow();
    limits.change(edit -> edit.when(held.guard()).put("rate", "200"));
    held.close();

    assertThrows(
        GuardFailedException.class,
        () -> limits.change(e -> e.when(held.guard()).put("rate", "9")));
  }

  @Test
  void keepsTheLastValidRate() {
    limits.await(store.kv().put("/config/rate", "50").revision()).join();

    assertThrows(ConfigRejectedException.class, () -> limits.change(e -> e.put("rate", "0")));
    limits.await(store.kv().put("/config/rate", "0").revision()).join(); // not validated

    assertEquals(50, limits.value().rate());
    assertTrue(limits.rejected().isPresent());
  }

  @Test
  void keepsTheLastValidRateAfterACrash() {
    store.kv().put("/config/rate", "50");
    store.kv().put("/config/rate", "0");

    test.instance("a").crash();

    assertEquals(50, Limits.open(test.instance("a").restart()).value().rate());
  }

  @Test
  void followsAChangeWhoseResponseWasLost() {
    test.loseNextResponse(KeyRange.prefix("/config/"));

    assertThrows(IndeterminateException.class, () -> limits.change(e -> e.put("rate", "200")));

    assertEquals(200, limits.value().rate());
  }

  @Test
  void followsAChangeThatWasCompacted() {
    test.compactBehindWatchers(other -> other.kv().put("/config/rate", "200"));

    assertEquals(200, limits.value().rate());
  }

  @Test
  void keepsItsRateInAnOutage_whileANewInstanceThrows() {
    AdminGuide.lowerRate(store);
    test.loseQuorum();
    ConfigView<Limits> added = Limits.open(test.instance("b").store());

    assertThrows(NoLeaderException.class, () -> limits.change(e -> e.put("rate", "200")));
    assertThrows(NoLeaderException.class, () -> AdminGuide.lowerRate(store));
    assertEquals(50, limits.value().rate());
    assertThrows(UnavailableException.class, added::value);
    assertFalse(added.ready().isDone());

    test.regainQuorum();
    test.clock().advance(Duration.ofSeconds(5));
    assertEquals(50, added.value().rate());
  }
}
