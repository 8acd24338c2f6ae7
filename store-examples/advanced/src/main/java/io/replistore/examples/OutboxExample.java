package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.util.List;

/**
 * Three processes drain an outbox through a rolling restart and a {@code kill -9}. Each runs an
 * {@link OutboxInstance}. This process is a learner that adds the items and verifies the result.
 *
 * <p>The example uses the ports 7440 to 7443. Run it from the root of the repository:
 *
 * <pre>{@code
 * ./mvnw -q -pl store-examples/advanced -am compile exec:exec -Dexec.executable=java \
 *   -Dexec.args="-cp %classpath io.replistore.examples.OutboxExample $(mktemp -d)"
 * }</pre>
 */
public final class OutboxExample {
  private static final List<String> NAMES = List.of("a", "b", "c");

  private OutboxExample() {}

  /** Keeps the data in the given directory, which must be empty, and prints who owns how much. */
  public static void main(String[] args) throws IOException, InterruptedException {
    String root = args[0];
    RaftStoreConfig.Builder learner =
        OutboxInstance.config(root, "d").join(OutboxInstance.PEERS).neverVotes();
    try (ReplicatedStore store = RaftStore.open(learner.requestTimeout(Outbox.TIMEOUT).build());
        Processes processes = new Processes()) {
      Outbox outbox = new Outbox(store);
      for (String name : NAMES) {
        processes.start(OutboxInstance.class, root, name);
      }
      store.cluster().awaitReady(Outbox.TIMEOUT);
      outbox.awaitOwners("started", "{a=4, b=4, c=4}");

      for (String name : NAMES) {
        outbox.addItems();
        processes.stop(name);
        processes.start(OutboxInstance.class, root, name);
        outbox.awaitOwners("restarted " + name, "{a=4, b=4, c=4}");
      }

      outbox.addItems();
      processes.kill("c");
      outbox.awaitOwners("killed c", "{a=6, b=6}");
      outbox.verify();
    }
  }
}
