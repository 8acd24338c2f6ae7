package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import io.replistore.client.internal.Client;
import java.util.Objects;

/**
 * Opens a store that holds no data, and sends its requests to a gateway, to {@code store-server},
 * or to etcd 3.5.13 or later. It is no member, so it can come and go freely. All recipes work on
 * it; the guide lists what differs from a member.
 *
 * <pre>{@code
 * try (ReplicatedStore store =
 *     RemoteStore.open(RemoteStoreConfig.builder().endpoints("127.0.0.1:2379").build())) {
 *   store.kv().put("greeting", "hello");
 * }
 * }</pre>
 *
 * @since 0.4.0
 */
public final class RemoteStore {
  private RemoteStore() {}

  /**
   * Opens a client. Does not wait for a server: requests do, up to their timeout, and so does
   * {@link io.replistore.api.cluster.Cluster#awaitReady}.
   *
   * @throws io.replistore.api.error.InvalidConfigException if the TLS files cannot be used
   */
  public static ReplicatedStore open(RemoteStoreConfig config) {
    Client.Settings settings = config.settings();
    settings.tls().ifPresent(contexts -> Objects.requireNonNull(contexts.get(), "context"));
    return Client.open(settings);
  }
}
