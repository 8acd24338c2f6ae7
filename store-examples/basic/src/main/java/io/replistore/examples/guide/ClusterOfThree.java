package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;

/** The cluster of the README. In production, each member runs in a process of its own. */
public final class ClusterOfThree {
  private ClusterOfThree() {}

  /** Opens three members below the given directory, writes on one, and reads on the others. */
  public static void main(String[] args) {
    Path root = Path.of(args[0]);
    try (ReplicatedStore a = open("a", "127.0.0.1:7400", root.resolve("a"));
        ReplicatedStore b = open("b", "127.0.0.1:7401", root.resolve("b"));
        ReplicatedStore c = open("c", "127.0.0.1:7402", root.resolve("c"))) {
      Duration timeout = Duration.ofMinutes(1); // includes the first election
      a.kv().put("/config/rate", "100", o -> o.timeout(timeout));
      System.out.println(b.kv().get("/config/rate", o -> o.timeout(timeout)).utf8());
      System.out.println(c.kv().get("/config/rate", o -> o.timeout(timeout)).utf8());
    }
  }

  static ReplicatedStore open(String name, String address, Path directory) {
    RaftStoreConfig.Builder config = RaftStoreConfig.builder().clusterName("orders");
    config.peers("a=127.0.0.1:7400", "b=127.0.0.1:7401", "c=127.0.0.1:7402");
    config.self(name, address).dataDirectory(directory); // "a", "127.0.0.1:7400", Path.of("data/a")
    ReplicatedStore store = RaftStore.open(config.build());
    return store;
  }
}
