package io.replistore.spring.internal.actuator;

import io.replistore.spring.ReplistoreEndpoint;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * {@link ReplistoreEndpoint} without its write operation, because a client cannot administer the
 * cluster.
 */
@Endpoint(id = "replistore")
public final class ClientEndpoint {
  private final ReplistoreEndpoint full;

  public ClientEndpoint(ReplistoreEndpoint full) {
    this.full = full;
  }

  @ReadOperation
  public Map<String, Object> health() {
    return full.health();
  }
}
