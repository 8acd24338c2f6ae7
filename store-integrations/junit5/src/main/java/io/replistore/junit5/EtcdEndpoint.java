package io.replistore.junit5;

import io.replistore.api.ReplicatedStore;

/**
 * A test parameter that replaces an etcd container: a gateway on a free loopback port, which serves
 * the store of the test to any etcd v3 client. Needs {@code store-gateway} on the class path.
 *
 * @see ReplistoreTest
 */
public final class EtcdEndpoint {
  private final String url;
  private final ReplicatedStore store;

  EtcdEndpoint(String url, ReplicatedStore store) {
    this.url = url;
    this.store = store;
  }

  /** The URL for gRPC and JSON clients, such as {@code http://127.0.0.1:41234}. */
  public String url() {
    return url;
  }

  /** The store that is served; the same as a {@link ReplicatedStore} parameter of the test. */
  public ReplicatedStore store() {
    return store;
  }

  @Override
  public String toString() {
    return url;
  }
}
