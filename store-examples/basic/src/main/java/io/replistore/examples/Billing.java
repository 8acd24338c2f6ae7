package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;

/** One of three processes; the elected one sends the bills. The argument is 0, 1 or 2. */
public class Billing {
  private static final Object BILLING = new Object();

  public static void main(String[] args) throws InterruptedException {
    String name = "billing-" + args[0];
    ReplicatedStore store =
        RaftStore.open(
            RaftStoreConfig.builder()
                .clusterName("billing")
                .self(name, "127.0.0.1:743" + args[0])
                .peers(
                    "billing-0=127.0.0.1:7430",
                    "billing-1=127.0.0.1:7431",
                    "billing-2=127.0.0.1:7432")
                .dataDirectory(Path.of("data", name))
                .build());

    Candidacy candidacy =
        store
            .coordination()
            .election("billing")
            .join(name, new Announcer(), o -> o.handOverTimeout(Duration.ofSeconds(30)));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(candidacy, store)));
    while (true) {
      synchronized (BILLING) {
        candidacy.leadership().ifPresent(leadership -> sendBill(store, leadership));
      }
      Thread.sleep(1_000);
    }
  }

  private static void stop(Candidacy candidacy, ReplicatedStore store) {
    candidacy.close(); // the next leader starts when onRevoked has returned
    store.close();
  }

  private static void sendBill(ReplicatedStore store, Leadership leadership) {
    try {
      GetResult last = store.kv().get("/bills");
      int number = last.exists() ? Integer.parseInt(last.utf8()) + 1 : 1;
      // The guard fails if another process was elected, however long this one was paused.
      TxnResult result =
          store.txn().when(leadership.guard()).then(Op.put("/bills", "" + number)).commit();
      if (result.succeeded()) {
        System.out.println("bill " + number);
      }
    } catch (StoreException e) {
      System.out.println("billing failed: " + e.getMessage());
    }
  }

  private static class Announcer implements CandidateListener {
    @Override
    public void onElected(Leadership leadership) {
      System.out.println("elected: this process sends the bills");
    }

    @Override
    public void onRevoked(LossReason reason) {
      synchronized (BILLING) { // waits for the current bill
        System.out.println("leadership lost: " + reason);
      }
    }
  }
}
