package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.core.InMemoryStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LimitsTest {
  @AutoClose private final ReplicatedStore store = InMemoryStore.create();
  private final ConfigView<Limits> limits = Limits.open(store);

  @Test
  void followsAChange() {
    assertEquals(100, limits.value().rate());

    Revision changed = limits.change(edit -> edit.put("rate", "200")).revision();
    limits.await(changed).join();

    assertEquals(200, limits.value().rate());
  }

  @Test
  void keepsTheLastValidRate() {
    limits.await(store.kv().put("/config/rate", "50").revision()).join();

    assertThrows(ConfigRejectedException.class, () -> limits.change(e -> e.put("rate", "0")));
    limits.await(store.kv().put("/config/rate", "0").revision()).join(); // not validated

    assertEquals(50, limits.value().rate());
    assertTrue(limits.rejected().isPresent());
  }
}
