package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Problem;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A monitoring script opens a client, and lists the problems at once. */
@NeedsSockets
class FreshClientProblemsTest {
  private static List<String> warnings(int port, Duration timeout) {
    RemoteStoreConfig config =
        RemoteStoreConfig.builder().endpoints("127.0.0.1:" + port).requestTimeout(timeout).build();
    try (ReplicatedStore client = RemoteStore.open(config)) {
      return client.coordination().admin().problems().stream()
          .filter(one -> one.severity() == Problem.Severity.WARNING)
          .map(Problem::code)
          .toList();
    }
  }

  @Test
  void healthyServer_isNoProblem() {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway =
            EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      for (int i = 0; i < 3; i++) {
        assertThat(warnings(gateway.addresses().get(0).getPort(), Duration.ofMinutes(1)))
            .doesNotContain("NOT_READY");
      }
    }
  }

  @Test
  void serverThatIsDown_isAWarning() {
    assertThat(warnings(LoopbackPorts.free(), Duration.ofMillis(200))).contains("NOT_READY");
  }
}
