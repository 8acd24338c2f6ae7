package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.view.LiveView;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.frontend.Frontend;
import io.replistore.core.internal.frontend.FrontendStore;
import io.replistore.core.internal.frontend.RecipeHealth;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two frontends on one engine share the data, and nothing else. */
class SecondFrontendTest {
  private final ReplicatedStore first = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final Second second = new Second((StoreEngine) first);

  private static final class Second extends FrontendStore {
    private final StoreEngine engine;
    private final Frontend frontend;

    Second(StoreEngine engine) {
      this.engine = engine;
      StoreSettings settings = new StoreSettings(StoreLimits.DEFAULT, MemoryBudget.onHeap());
      frontend = engine.openFrontend(this, settings, new RecipeHealth());
    }

    @Override
    protected Frontend frontend() {
      return frontend;
    }

    @Override
    public Cluster cluster() {
      return engine.cluster();
    }

    @Override
    public Maintenance maintenance() {
      return engine.maintenance();
    }

    @Override
    public StoreStatus status() {
      return engine.status();
    }

    @Override
    public StoreMetrics metrics() {
      return engine.metrics();
    }

    @Override
    public Monitoring monitoring() {
      return engine.monitoring();
    }

    @Override
    public void close() {
      frontend.sessions().close();
      frontend.views().close();
    }
  }

  @AfterEach
  void close() {
    second.close();
    first.close();
  }

  @Test
  void close_releasesOnlyTheLocksOfThatFrontend() {
    assertThat(first.coordination().lock("a").tryLock()).isPresent();
    assertThat(second.coordination().lock("b").tryLock()).isPresent();
    assertThat(second.coordination().lock("a").tryLock()).isEmpty();

    second.close();

    assertThat(first.coordination().lock("b").tryLock()).isPresent();
    assertThat(first.coordination().lock("a").tryLock()).isEmpty();
  }

  @Test
  void close_leavesTheViewsOfTheOtherFrontendLive() {
    LiveView kept = first.watch().view(KeyRange.all());
    LiveView closed = second.watch().view(KeyRange.all());
    first.kv().put("/a", "1");
    assertThat(closed.snapshot().size()).isEqualTo(1);

    second.close();
    second.kv().put("/b", "2");

    assertThat(kept.snapshot().size()).isEqualTo(2);
  }

  @Test
  void close_endsOnlyItsOwnViewsInANamespace() {
    LiveView kept = first.namespace(Bytes.utf8("/n")).watch().view(KeyRange.all());
    LiveView closed = second.namespace(Bytes.utf8("/n")).watch().view(KeyRange.all());
    first.kv().put("/n/a", "1");
    assertThat(closed.snapshot().size()).isEqualTo(1);

    second.close();
    first.kv().put("/n/b", "2");

    assertThat(kept.snapshot().size()).isEqualTo(2);
    assertThat(closed.snapshot().size()).isEqualTo(1);
  }
}
