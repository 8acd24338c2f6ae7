package io.replistore.examples;

import static io.replistore.examples.Processes.awaitShutdown;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** One process of {@link OutboxExample}: a voter that drains its share of the outbox. */
public final class OutboxInstance {
  static final String[] PEERS = {"a=127.0.0.1:7440", "b=127.0.0.1:7441", "c=127.0.0.1:7442"};

  private OutboxInstance() {}

  /** Takes a directory and a name, and runs until its standard input is closed. */
  public static void main(String[] args) throws IOException {
    String name = args[1];
    try (ReplicatedStore store = RaftStore.open(config(args[0], name).peers(PEERS).build())) {
      PartitionGroup group = store.coordination().partitions("outbox", 12);
      try (OutboxWorker worker = new OutboxWorker(store);
          Participation me = group.join(name, worker)) {
        awaitShutdown();
      } // closing the participation hands its partitions over
    }
  }

  static RaftStoreConfig.Builder config(String root, String name) {
    return RaftStoreConfig.builder()
        .clusterName("outbox")
        .self(name, "127.0.0.1:744" + (name.charAt(0) - 'a'))
        .voters(3)
        .sessionTtl(Duration.ofSeconds(3)) // the default is 15 s
        .dataDirectory(Path.of(root, name));
  }
}
