package example;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;

/** Uses the store as an application's unit tests do, without RocksDB or Raft on the class path. */
public final class InMemory {
  private InMemory() {}

  public static void main(String[] args) {
    requireAbsent("org.rocksdb.RocksDB");
    requireAbsent("io.replistore.raft.RaftStore");
    requireAbsent("io.replistore.raft.shaded.alipay.sofa.jraft.Node");
    ManualTicker ticker = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker))) {
      store.kv().put("k", "1");
      boolean done =
          store
              .txn()
              .when(Compare.value("k").isEqualTo(Bytes.utf8("1")))
              .then(Op.put("k", "2"))
              .commit()
              .succeeded();
      require(done && store.kv().get("k").utf8().equals("2"), "transaction");

      Lease lease = store.leases().grant(Duration.ofSeconds(10));
      store.kv().put("live", "up", o -> o.lease(lease.id()));
      ticker.advance(Duration.ofSeconds(9));
      require(store.kv().get("live").exists(), "lease lives");
      ticker.advance(Duration.ofSeconds(2));
      require(!store.kv().get("live").exists(), "lease ends");
    }
    System.out.println("inmemory: done");
  }

  private static void requireAbsent(String className) {
    try {
      Class.forName(className);
    } catch (ClassNotFoundException e) {
      return;
    }
    throw new IllegalStateException("on the class path: " + className);
  }

  private static void require(boolean condition, String what) {
    if (!condition) {
      throw new IllegalStateException(what);
    }
  }
}
