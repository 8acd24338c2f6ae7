package io.replistore.client;

import io.replistore.api.StoreLimits;
import io.replistore.core.NeedsProcesses;
import java.time.Duration;

@NeedsProcesses
class EtcdConformanceTest extends ConformanceOnServer {
  @Override
  protected boolean breaksTiesByKey() {
    return false;
  }

  @Override
  Server start(StoreLimits limits) {
    return Server.Kind.ETCD.start(limits, Duration.ofMinutes(5));
  }
}
