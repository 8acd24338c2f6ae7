package io.replistore.core.internal.recipes.config;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

class InMemoryConfigTest extends ConfigContract {
  @Override
  protected ReplicatedStore open() {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  }
}
