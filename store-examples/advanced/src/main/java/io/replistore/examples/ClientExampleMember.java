package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Path;

/** One member of {@link ClientExample}: a voter with a gateway for the workers. */
public final class ClientExampleMember {
  private ClientExampleMember() {}

  /** Takes a directory and a name, and runs until its standard input is closed. */
  public static void main(String[] args) throws IOException {
    String name = args[1];
    int number = name.charAt(0) - 'a';
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("masters")
            .self(name, "127.0.0.1:745" + number)
            .peers("a=127.0.0.1:7450", "b=127.0.0.1:7451", "c=127.0.0.1:7452")
            .dataDirectory(Path.of(args[0], name))
            .build();
    GatewayConfig port = GatewayConfig.builder().listen("127.0.0.1:746" + number).build();
    try (ReplicatedStore store = RaftStore.open(config)) {
      // Waits for a signal, only so that the example knows which member its workers use.
      if (System.in.read() >= 0) {
        try (EtcdGateway gateway = EtcdGateway.open(store, port)) {
          Processes.awaitShutdown();
        }
      }
    }
  }
}
