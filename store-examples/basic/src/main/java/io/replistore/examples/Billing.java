package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;

/** One of three processes; the elected one sends the bills. The argument is 0, 1 or 2. */
public class Billing {
  public static void main(String[] args) throws InterruptedException {
    RaftStoreConfig.Builder config = RaftStoreConfig.builder().clusterName("billing");
    config.peers("b0=127.0.0.1:7430", "b1=127.0.0.1:7431", "b2=127.0.0.1:7432");
    config.self("b" + args[0]).dataDirectory(Path.of("data", args[0]));
    ReplicatedStore store = RaftStore.open(config.build());

    LeaderWorker worker = store.coordination().election("billing").worker(won -> bill(store, won));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(worker, store)));
    Thread.currentThread().join();
  }

  private static void bill(ReplicatedStore store, Leadership won) throws InterruptedException {
    GetResult last = store.kv().get("/bills");
    for (int number = last.exists() ? Integer.parseInt(last.utf8()) + 1 : 1; ; number++) {
      // The guard fails if another process was elected, however long this one was paused.
      if (store.txn().when(won.guard()).then(Op.put("/bills", "" + number)).commit().succeeded()) {
        System.out.println("bill " + number);
      }
      Thread.sleep(1_000); // interrupted when the leadership ends
    }
  }

  private static void stop(LeaderWorker worker, ReplicatedStore store) {
    worker.close(); // the next leader starts when bill() has returned
    store.close();
  }
}
