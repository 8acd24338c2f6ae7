package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * A process that starts a cluster, stops its leader, shuts down and prints its log. It uses the
 * default logging configuration.
 */
final class ClusterLife {
  private static final ByteArrayOutputStream LOGGED = new ByteArrayOutputStream();

  private ClusterLife() {}

  public static void main(String[] args) {
    System.setErr(new PrintStream(LOGGED, true, UTF_8));
    // Long enough that a busy machine causes no leader change except the one below.
    Duration electionTimeout = Duration.ofSeconds(10);
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.electionTimeout(electionTimeout)))) {
      TestMember leader = cluster.leader();
      leader.store().kv().put("k", "v");
      awaitLeadersNotified(3);
      leader.stop();
      cluster.leaderOtherThan(leader).store().kv().put("k", "w");
      awaitLeadersNotified(5);
    }
    System.out.print(LOGGED.toString(UTF_8));
  }

  /** Includes members that started late, which log a different line. */
  private static void awaitLeadersNotified(int count) {
    while (LOGGED.toString(UTF_8).split(" leader=", -1).length <= count) {
      LockSupport.parkNanos(1_000_000);
    }
  }
}
