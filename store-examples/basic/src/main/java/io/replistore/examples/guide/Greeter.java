package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;

/** Remembers its visitors across restarts. */
public class Greeter {
  public static void main(String[] args) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("greeter")
            .self("a", "127.0.0.1:7420")
            .dataDirectory(Path.of("data", "greeter"))
            .build();
    try (ReplicatedStore store = RaftStore.open(config)) {
      store.cluster().awaitReady(Duration.ofSeconds(30));
      System.out.println(greet(store, "Ann"));
    }
  }

  static String greet(ReplicatedStore store, String name) {
    if (store.kv().get("/visitors/" + name).exists()) {
      return "Welcome back, " + name;
    }
    store.kv().put("/visitors/" + name, "seen");
    return "Hello, " + name;
  }
}
