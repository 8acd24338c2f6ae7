package io.replistore.spring;

import java.util.Map;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** {@link ReplistoreEndpoint} without its write operation, because a client cannot administer. */
@Endpoint(id = "replistore")
final class ClientEndpoint {
  private final ReplistoreEndpoint full;

  ClientEndpoint(ReplistoreEndpoint full) {
    this.full = full;
  }

  @ReadOperation
  Map<String, Object> health() {
    return full.health();
  }
}
