package io.replistore.core.conformance;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.ModelTest;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.time.ManualTicker;

/** The in-memory store matches the model. */
@NeedsManySeeds
class InMemoryModelTest extends ModelTest {
  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()).limits(limits));
  }
}
