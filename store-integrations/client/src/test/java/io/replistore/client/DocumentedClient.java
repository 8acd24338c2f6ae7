package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import java.nio.file.Path;
import java.time.Duration;

/** The snippet of the guide. It is only compiled, because it needs servers. */
final class DocumentedClient {
  private DocumentedClient() {}

  static ReplicatedStore open() {
    ReplicatedStore store =
        RemoteStore.open(
            RemoteStoreConfig.builder()
                .endpoints("https://a:2379", "https://b:2379", "https://c:2379")
                .tls(ClientTls.trusting(Path.of("ca.pem")))
                .user("shop", () -> System.getenv("STORE_PASSWORD").toCharArray())
                .build());
    store.cluster().awaitReady(Duration.ofSeconds(30));
    return store;
  }
}
