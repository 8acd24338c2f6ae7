package io.replistore.gateway;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.gateway.port.GatewayServer;
import io.replistore.gateway.service.Versions;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Serves a store to etcd v3 clients: {@code etcdctl}, jetcd, Patroni, Kubernetes. gRPC and JSON
 * share one port.
 *
 * <pre>{@code
 * EtcdGateway gateway =
 *     EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:2379").build());
 * }</pre>
 *
 * <p>Close it before the store. One gateway is enough, but one per member is usual, so that clients
 * can fail over.
 */
public final class EtcdGateway implements AutoCloseable {
  /** The etcd version that the gateway implements and reports to clients. */
  public static final String PROTOCOL_VERSION = Versions.SERVER;

  private final GatewayServer port;

  private EtcdGateway(GatewayServer port) {
    this.port = port;
  }

  /**
   * Serves {@code store} until the gateway is closed.
   *
   * @throws InvalidConfigException if it would listen on a non-loopback address without TLS and
   *     that was not allowed, or if the TLS files cannot be used
   * @throws AddressInUseException if the address is already in use
   */
  public static EtcdGateway open(ReplicatedStore store, GatewayConfig config) {
    return new EtcdGateway(GatewayServer.open(store, config));
  }

  /** The bound addresses, with their actual ports. */
  public List<InetSocketAddress> addresses() {
    return port.addresses();
  }

  /** The URLs advertised to clients. */
  public List<String> clientUrls() {
    return port.clientUrls();
  }

  /**
   * Rejects new calls, gives open ones two seconds to finish, then aborts them. Returns when all
   * connections are closed.
   *
   * <p>On a ready member that has peers, the gateway first keeps serving for up to 2 s, while busy
   * {@code RemoteStore} clients move to another gateway. Other clients reconnect after it has
   * stopped.
   */
  @Override
  public void close() {
    port.close();
  }
}
