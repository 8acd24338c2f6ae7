package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** A server on loopback: a gateway in this JVM, or an etcd process. */
public interface Server extends AutoCloseable {
  /**
   * The system property with the path of etcd 3.5.13 or later. Its tests are skipped without it.
   */
  String ETCD = "replistore.etcd";

  enum Kind {
    GATEWAY,
    ETCD;

    public Server start() {
      return start(StoreLimits.DEFAULT, Duration.ofMinutes(5));
    }

    public Server start(StoreLimits limits, Duration tokenLifetime) {
      if (this == ETCD) {
        return new EtcdProcess(limits, tokenLifetime);
      }
      ReplicatedStore store = InMemoryStore.create(o -> o.limits(limits));
      return gateway(store, o -> o.auth(new GatewayAuth(tokenLifetime, 1_000)));
    }
  }

  int port();

  default String url() {
    return "127.0.0.1:" + port();
  }

  default RemoteStoreConfig.Builder config() {
    return RemoteStoreConfig.builder().endpoints(url());
  }

  /** A client that is ready. */
  default ReplicatedStore client() {
    return ready(config());
  }

  static ReplicatedStore ready(RemoteStoreConfig.Builder config) {
    ReplicatedStore client = RemoteStore.open(config.build());
    client.cluster().awaitReady(Duration.ofMinutes(1));
    return client;
  }

  /** Serves {@code store}, and closes it with the server. */
  static Server gateway(ReplicatedStore store, UnaryOperator<GatewayConfig.Builder> options) {
    GatewayConfig.Builder config =
        GatewayConfig.builder()
            .listen("127.0.0.1:0")
            .auth(GatewayAuth.DEFAULT.withPasswordRounds(1_000));
    EtcdGateway gateway = EtcdGateway.open(store, options.apply(config).build());
    int port = gateway.addresses().get(0).getPort();
    return new Server() {
      @Override
      public int port() {
        return port;
      }

      @Override
      public void close() {
        gateway.close();
        store.close();
      }
    };
  }

  @Override
  void close();
}
