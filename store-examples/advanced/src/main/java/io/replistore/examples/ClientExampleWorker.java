package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Participation;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import java.io.IOException;
import java.time.Duration;

/** One worker of {@link ClientExample}: a client that runs the same code as a member would. */
public final class ClientExampleWorker {
  private ClientExampleWorker() {}

  /** Takes comma-separated endpoints and a name, and runs until its standard input is closed. */
  public static void main(String[] args) throws IOException {
    String[] endpoints = args[0].split(",", -1);
    String name = args[1];
    RemoteStoreConfig config = RemoteStoreConfig.builder().endpoints(endpoints).name(name).build();
    try (ReplicatedStore store = RemoteStore.open(config)) {
      store.cluster().awaitReady(Duration.ofMinutes(1));
      ServiceInstance self = ServiceInstance.of("workers", name + ".example:8080").id(name);
      try (Registration registration = store.coordination().registry("main").register(self);
          OutboxWorker worker = new OutboxWorker(store);
          Participation me = store.coordination().partitions("outbox", 12).join(name, worker)) {
        Processes.awaitShutdown();
      }
    }
  }
}
