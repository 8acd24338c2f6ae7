package example;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.Op;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Uses a client without RocksDB or Raft, while the application's own gRPC and Netty are in use. */
public final class Worker {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Worker() {}

  /** Takes the port of a gateway on loopback. */
  public static void main(String[] args) throws Exception {
    requireAbsent("org.rocksdb.RocksDB");
    requireAbsent("io.replistore.raft.RaftStore");
    requireAbsent("io.replistore.raft.shaded.alipay.sofa.jraft.Node");
    int port = Integer.parseInt(args[0]);
    RemoteStoreConfig config =
        RemoteStoreConfig.builder().endpoints("127.0.0.1:" + port).requestTimeout(TIMEOUT).build();
    try (HostNetwork host = new HostNetwork(port)) {
      host.requireAlive();
      try (ReplicatedStore store = RemoteStore.open(config);
          var held = store.coordination().lock("job").lock(TIMEOUT)) {
        CompletableFuture<Boolean> notified = new CompletableFuture<>();
        store
            .watch()
            .prefix("/jobs/", signal -> signal.events().forEach(event -> notified.complete(true)));
        host.requireAlive();
        store.txn().when(held.guard()).then(Op.put("/jobs/nightly", "done")).commit();
        notified.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }
      host.requireAlive();
    }
    System.out.println("client: done");
  }

  private static void requireAbsent(String className) {
    try {
      Class.forName(className);
    } catch (ClassNotFoundException e) {
      return;
    }
    throw new IllegalStateException("on the class path: " + className);
  }
}
