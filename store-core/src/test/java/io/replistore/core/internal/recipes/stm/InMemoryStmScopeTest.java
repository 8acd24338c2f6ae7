package io.replistore.core.internal.recipes.stm;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

class InMemoryStmScopeTest extends StmScopeContract {
  @Override
  protected ReplicatedStore open() {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  }
}
