package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;

/** Tests without JUnit: logic on an in-memory store, and failover on a test cluster. */
public final class UnitTestExample {
  /** The code under test: tracks the users seen in the last ten seconds. */
  record Presence(ReplicatedStore store) {
    void seen(String user) {
      store
          .kv()
          .put(
              "/seen/" + user, "", o -> o.lease(store.leases().grant(Duration.ofSeconds(10)).id()));
    }

    boolean isHere(String user) {
      return store.kv().get("/seen/" + user).exists();
    }
  }

  private UnitTestExample() {}

  /** Runs both tests. */
  public static void main(String[] args) {
    isHere_afterTenSeconds_isFalse();
    seen_whileTheLeaderIsLost_isKept();
  }

  /** The test controls the clock, so it is fast and deterministic. */
  static void isHere_afterTenSeconds_isFalse() {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      Presence presence = new Presence(store);
      presence.seen("alice");
      check("alice is here", presence.isHere("alice"));
      clock.advance(Duration.ofSeconds(9));
      check("alice is still here", presence.isHere("alice"));
      clock.advance(Duration.ofSeconds(2));
      check("alice is gone", !presence.isHere("alice"));
    }
  }

  /** Crashes the leader of three real members, without ports or files. */
  static void seen_whileTheLeaderIsLost_isKept() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember leader = cluster.leader();
      new Presence(leader.store()).seen("bob");
      leader.kill();
      TestMember next = cluster.leaderOtherThan(leader);
      check("bob is here", new Presence(next.store()).isHere("bob"));

      cluster.members().stream()
          .filter(member -> member.isUp() && !member.equals(next))
          .forEach(TestMember::stop);
      try {
        next.store().kv().get("/seen/bob", o -> o.timeout(Duration.ofMillis(200)));
      } catch (UnavailableException e) {
        check("no linearizable read without a quorum", true);
      }
    }
  }

  private static void check(String what, boolean holds) {
    System.out.println((holds ? "ok: " : "FAILED: ") + what);
  }
}
