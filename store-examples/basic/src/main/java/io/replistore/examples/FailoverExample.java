package io.replistore.examples;

import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;

/** Crashes the leader of a test cluster: no write is lost, and the member catches up. */
public final class FailoverExample {
  private FailoverExample() {}

  /** Prints what the members read. */
  public static void main(String[] args) {
    try (TestCluster cluster = TestCluster.open()) { // three members, in memory, no ports
      TestMember old = cluster.leader();
      old.store().kv().put("/config/rate", "100");

      old.kill(); // a crash: no leadership transfer, and unsynced data is lost
      TestMember next = cluster.leader(); // waits for the failover
      System.out.println("still there: " + next.store().kv().get("/config/rate").utf8());
      next.store().kv().put("/config/rate", "200");

      old.restart();
      cluster.awaitConverged();
      System.out.println("caught up: " + old.store().kv().get("/config/rate").utf8());
    }
  }
}
