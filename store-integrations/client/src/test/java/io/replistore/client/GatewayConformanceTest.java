package io.replistore.client;

import io.replistore.api.StoreLimits;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.time.ManualTicker;

@NeedsSockets
class GatewayConformanceTest extends ConformanceOnServer {
  /** With a stopped clock, no lease expires. */
  @Override
  Server start(StoreLimits limits) {
    return Server.gateway(
        InMemoryStore.create(o -> o.limits(limits).ticker(new ManualTicker())), o -> o);
  }
}
