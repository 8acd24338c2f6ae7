package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.Proxies;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Listen addresses that serve different things or use different security. */
@NeedsSockets
class ListenTest {
  private static final String RANGE = "/v3/kv/range";

  private static int status(String scheme, int port, String path) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(scheme + "://localhost:" + port + path));
    if (path.equals(RANGE)) {
      request.POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"));
    }
    return HttpClient.newBuilder()
        .sslContext(TestTls.config().sslContext())
        .build()
        .send(request.build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  private static GatewayConfig.Builder withTls() {
    return GatewayConfig.builder().tls(new GatewayTls(() -> TestTls.config().sslContext(), false));
  }

  @Test
  void metrics_onASeparateAddress_nothingElseIsServedThere() throws Exception {
    List<Integer> ports = LoopbackPorts.free(2);
    int clients = ports.get(0);
    int metrics = ports.get(1);
    GatewayConfig config =
        withTls()
            .listen("127.0.0.1:" + clients)
            .listenForMetrics("127.0.0.1:" + metrics, false)
            .console()
            .build();
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = EtcdGateway.open(store, config)) {
      assertThat(gateway.addresses()).hasSize(2);
      assertThat(gateway.clientUrls()).containsExactly("https://127.0.0.1:" + clients);
      assertThat(status("http", metrics, "/metrics")).isEqualTo(200);
      assertThat(status("http", metrics, RANGE)).isEqualTo(404);
      assertThat(status("http", metrics, "/console/")).isEqualTo(404);
      assertThat(status("https", clients, RANGE)).isEqualTo(200);
      assertThatThrownBy(() -> status("http", clients, "/metrics")).isInstanceOf(IOException.class);
    }
  }

  @Test
  void plaintext_besideTls_atOneAddress() throws Exception {
    String both = "127.0.0.1:" + LoopbackPorts.free();
    GatewayConfig config = withTls().listen(both).listenPlaintext(both).build();
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = EtcdGateway.open(store, config)) {
      int port = gateway.addresses().get(0).getPort();
      assertThat(status("http", port, RANGE)).isEqualTo(200);
      assertThat(status("https", port, RANGE)).isEqualTo(200);
    }
  }

  @Test
  void addressWithoutPort_rejected() {
    GatewayConfig config = withTls().listenPlaintext("127.0.0.1:0").build();
    try (ReplicatedStore store = InMemoryStore.create()) {
      assertThatThrownBy(() -> EtcdGateway.open(store, config))
          .isInstanceOf(InvalidConfigException.class);
    }
  }

  @Test
  void open_failsAfterBinding_releasesThePort() {
    assertFailsTwiceForTheSameCause(store -> store);
  }

  @Test
  void open_failsAndCleanupFails_reportsTheCause_andReleasesThePort() {
    assertFailsTwiceForTheSameCause(ListenTest::withStuckListeners);
  }

  private static void assertFailsTwiceForTheSameCause(UnaryOperator<ReplicatedStore> view) {
    GatewayConfig config =
        GatewayConfig.builder().listen("127.0.0.1:" + LoopbackPorts.free()).build();
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (int i = 0; i < 16; i++) {
        ClusterExtensions.of(store.cluster()).setAttribute("of the application " + i, "");
      }
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> EtcdGateway.open(view.apply(store), config))
            .isInstanceOf(InvalidArgumentException.class)
            .hasMessageContaining("exceeds the limit of 16 attributes");
      }
    }
  }

  /** Wraps the store so that its timing listeners cannot be closed. */
  private static ReplicatedStore withStuckListeners(ReplicatedStore store) {
    Subscription listener =
        () -> {
          throw new IllegalStateException("stuck");
        };
    Monitoring stuck =
        Proxies.of(
            Monitoring.class,
            store.monitoring(),
            (method, args) ->
                method.getName().equals("addTimingListener")
                    ? listener
                    : Proxies.call(store.monitoring(), method, args));
    return (ReplicatedStore)
        Proxy.newProxyInstance(
            ReplicatedStore.class.getClassLoader(),
            new Class<?>[] {ReplicatedStore.class},
            (proxy, method, arguments) ->
                method.getName().equals("monitoring") ? stuck : method.invoke(store, arguments));
  }
}
