package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LockTimeoutTest {
  @Test
  void timeout_statesWhetherTheCallersOwnSessionHoldsTheLock() {
    try (ReplicatedStore store = InMemoryStore.create();
        Session other = store.coordination().openSession();
        HeldLock held = store.coordination().lock("l").lock(Duration.ofMinutes(1))) {
      assertThatThrownBy(() -> store.coordination().lock("l").lock(Duration.ZERO))
          .isInstanceOf(AcquireTimeoutException.class)
          .hasMessageContaining("the caller's own session");
      assertThatThrownBy(() -> other.lock("l").lock(Duration.ZERO))
          .isInstanceOf(AcquireTimeoutException.class)
          .hasMessageNotContaining("own session");
    }
  }
}
