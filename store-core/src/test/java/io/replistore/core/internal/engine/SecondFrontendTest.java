package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.view.LiveView;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.frontend.Frontend;
import io.replistore.core.internal.frontend.RecipeHealth;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two frontends on one engine share the data, and nothing else. */
class SecondFrontendTest {
  private final ReplicatedStore first = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final Frontend second =
      ((StoreEngine) first)
          .openFrontend(
              new StoreSettings(StoreLimits.DEFAULT, MemoryBudget.onHeap()), new RecipeHealth());

  @AfterEach
  void close() {
    second.sessions().close();
    second.views().close();
    first.close();
  }

  @Test
  void closeSessions_releasesOnlyTheLocksOfThatFrontend() {
    assertThat(first.coordination().lock("a").tryLock()).isPresent();
    assertThat(second.coordination().lock("b").tryLock()).isPresent();
    assertThat(second.coordination().lock("a").tryLock()).isEmpty();

    second.sessions().close();

    assertThat(first.coordination().lock("b").tryLock()).isPresent();
    assertThat(first.coordination().lock("a").tryLock()).isEmpty();
  }

  @Test
  void closeViews_leavesTheViewsOfTheOtherFrontendLive() {
    LiveView kept = first.watch().view(KeyRange.all());
    LiveView closed = second.watches().view(KeyRange.all());
    first.kv().put("/a", "1");
    assertThat(closed.snapshot().size()).isEqualTo(1);

    second.views().close();
    second.calls().kv().put("/b", "2");

    assertThat(kept.snapshot().size()).isEqualTo(2);
  }
}
