package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.Redeployment;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.time.Duration;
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
    assertLoaderOfGatewayIsCollected(WithGateway.class, ANY_PORT);
  }

  @Test
  void close_gatewayAndClientWithTls_releasesTheClassLoader() throws Exception {
    assertLoaderOfGatewayIsCollected(WithTls.class, Path.of("src/test/resources/tls"));
  }

  /**
   * The gateways of other tests keep gRPC's logger alive, which all class loaders share. It has the
   * filter of the gateway that was opened last, so another one must follow the application's.
   */
  private static <T> void assertLoaderOfGatewayIsCollected(
      Class<? extends Consumer<T>> application, T argument) throws Exception {
    forgetNettySettings();
    try (ReplicatedStore store = InMemoryStore.create()) {
      Redeployment.assertLoaderIsCollected(
          application, argument, () -> serve(store, ANY_PORT).close());
    }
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

  private static void use(RemoteStoreConfig config) {
    try (ReplicatedStore client = RemoteStore.open(config)) {
      // The new loader must first load all classes of gRPC, which can outlast a request.
      client.cluster().awaitReady(Duration.ofMinutes(1));
      client.kv().put("k", "v");
      assertThat(client.kv().get("k").find()).isPresent();
      client.watch().key("k", signal -> {}).close();
    }
  }

  /** Opens, uses and closes a client on the server's thread. */
  public static final class WithClient implements Consumer<String> {
    @Override
    public void accept(String endpoint) {
      use(RemoteStoreConfig.builder().endpoints(endpoint).build());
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

  /** The same over TLS, with the certificates in a directory. */
  public static final class WithTls implements Consumer<Path> {
    @Override
    public void accept(Path files) {
      Path authority = files.resolve("ca.pem");
      TlsConfig tls =
          TlsConfig.pemFiles(files.resolve("b.pem"), files.resolve("b.key.pem"), authority);
      GatewayConfig config =
          GatewayConfig.builder()
              .listen(ANY_PORT)
              .tls(new GatewayTls(tls::sslContext, false))
              .build();
      try (ReplicatedStore store = InMemoryStore.create();
          EtcdGateway gateway = EtcdGateway.open(store, config)) {
        use(
            RemoteStoreConfig.builder()
                .endpoints("https://" + endpoint(gateway))
                .tls(ClientTls.trusting(authority))
                .build());
      }
    }
  }
}
