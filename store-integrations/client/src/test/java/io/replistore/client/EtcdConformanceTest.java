package io.replistore.client;

import io.replistore.api.StoreLimits;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

@Tag("heavy")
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
