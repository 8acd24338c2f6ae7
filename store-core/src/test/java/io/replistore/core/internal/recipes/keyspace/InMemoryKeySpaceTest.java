package io.replistore.core.internal.recipes.keyspace;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

class InMemoryKeySpaceTest extends KeySpaceContract {
  @Override
  protected ReplicatedStore open() {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  }
}
