package io.replistore.core.conformance;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.ConformanceSuite;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** The in-memory store conforms to etcd's recordings. */
class InMemoryConformanceTest extends ConformanceSuite {
  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()).limits(limits));
  }
}
