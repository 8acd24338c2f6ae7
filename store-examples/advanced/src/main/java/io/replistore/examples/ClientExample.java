package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Two workers without data register, and drain an outbox while the member that they use is killed.
 * Three processes run a {@link ClientExampleMember}, and two a {@link ClientExampleWorker}. This
 * process is a client too: it adds the items and verifies the result.
 *
 * <p>The example uses the ports 7450 to 7452 and 7460 to 7462. Run it from the root of the
 * repository:
 *
 * <pre>{@code
 * ./mvnw -q -pl store-examples/advanced -am compile exec:exec -Dexec.executable=java \
 *   -Dexec.args="-cp %classpath io.replistore.examples.ClientExample $(mktemp -d)"
 * }</pre>
 */
public final class ClientExample {
  private static final String ENDPOINTS = "127.0.0.1:7460,127.0.0.1:7461,127.0.0.1:7462";

  private ClientExample() {}

  /** Keeps the data of the members in the given directory, which must be empty. */
  public static void main(String[] args) throws IOException, InterruptedException {
    RemoteStoreConfig config =
        RemoteStoreConfig.builder()
            .endpoints(ENDPOINTS.split(",", -1))
            .requestTimeout(Outbox.TIMEOUT)
            .build();
    try (Processes processes = new Processes();
        ReplicatedStore store = RemoteStore.open(config)) {
      for (String name : List.of("a", "b", "c")) {
        processes.start(ClientExampleMember.class, args[0], name);
      }
      for (String name : List.of("w1", "w2")) {
        processes.start(ClientExampleWorker.class, ENDPOINTS, name);
      }

      // A client stays with its endpoint until that fails, so all use the first gateway to open.
      processes.signal("a");
      store.cluster().awaitReady(Outbox.TIMEOUT);
      Outbox outbox = new Outbox(store);
      outbox.awaitOwners("partitions", "{w1=6, w2=6}");
      System.out.println("registered: " + workers(store));
      Map<Integer, PartitionOwner> owners = outbox.owners();
      processes.signal("b");
      processes.signal("c");

      outbox.addItems();
      processes.kill("a");
      System.out.println("killed a, the member that both workers use");
      System.out.println("registered: " + workers(store)); // reads are retried on b and c
      outbox.addItems();
      outbox.verify();
      System.out.println("workers kept their partitions: " + owners.equals(outbox.owners()));
    }
  }

  private static List<String> workers(ReplicatedStore store) {
    ServiceRegistry registry = store.coordination().registry("main");
    return registry.discover("workers").stream().map(ServiceInstance::id).toList();
  }
}
