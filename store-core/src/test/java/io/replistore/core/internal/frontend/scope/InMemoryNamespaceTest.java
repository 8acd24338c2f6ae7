package io.replistore.core.internal.frontend.scope;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.NamespaceSuite;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** A namespace of the in-memory store. */
class InMemoryNamespaceTest extends NamespaceSuite {
  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()).limits(limits));
  }
}
