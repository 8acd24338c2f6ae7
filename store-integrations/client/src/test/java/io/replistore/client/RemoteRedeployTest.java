package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.Redeployment;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** An application with a client or a gateway is undeployed while its server keeps running. */
@NeedsSockets
class RemoteRedeployTest {
  private static final String ANY_PORT = "127.0.0.1:0";

  @Test
  void close_client_releasesTheClassLoader() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = serve(store, ANY_PORT)) {
      forgetNettySettings();
      Redeployment.assertLoaderIsCollected(WithClient.class, endpoint(gateway));
    }
  }

  @Test
  void close_gateway_releasesTheClassLoader() throws Exception {
    forgetNettySettings();
    Redeployment.assertLoaderIsCollected(WithGateway.class, ANY_PORT);
  }

  /** The application must not depend on another gateway or client in this JVM. */
  private static void forgetNettySettings() {
    System.clearProperty("io.replistore.gateway.shaded.netty.jfr.enabled");
  }

  private static EtcdGateway serve(ReplicatedStore store, String address) {
    return EtcdGateway.open(store, GatewayConfig.builder().listen(address).build());
  }

  private static String endpoint(EtcdGateway gateway) {
    return "127.0.0.1:" + gateway.addresses().getFirst().getPort();
  }

  /** Opens, uses and closes a client on the server's thread. */
  public static final class WithClient implements Consumer<String> {
    @Override
    public void accept(String endpoint) {
      try (ReplicatedStore client =
          RemoteStore.open(RemoteStoreConfig.builder().endpoints(endpoint).build())) {
        client.kv().put("k", "v");
        assertThat(client.kv().get("k").find()).isPresent();
        client.watch().key("k", signal -> {}).close();
      }
    }
  }

  /** The same for a gateway, which serves a client. */
  public static final class WithGateway implements Consumer<String> {
    @Override
    public void accept(String address) {
      try (ReplicatedStore store = InMemoryStore.create();
          EtcdGateway gateway = serve(store, address)) {
        new WithClient().accept(endpoint(gateway));
      }
    }
  }
}
