package io.replistore.raft;

import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestClusterOptions;
import io.replistore.raft.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Processes that start test clusters, and print their log. */
final class ClusterStarts {
  private ClusterStarts() {}

  /** Starts new clusters in memory, and one twice in the directory that the argument names. */
  static final class New {
    public static void main(String[] args) {
      System.setErr(System.out);
      start(o -> o);
      start(o -> o.size(1));
      start(o -> o.size(5));
      start(o -> o.directory(Path.of(args[0])));
      start(o -> o.directory(Path.of(args[0])));
    }

    private static void start(UnaryOperator<TestClusterOptions> options) {
      // Long enough that a busy machine causes no leader change.
      Duration electionTimeout = Duration.ofSeconds(10);
      TestCluster.open(o -> options.apply(o).config(c -> c.electionTimeout(electionTimeout)))
          .close();
    }
  }

  /** Restarts a cluster of one member and one of three, after all disks were lost. */
  static final class WithoutDisks {
    public static void main(String[] args) {
      System.setErr(System.out);
      for (int size : new int[] {1, 3}) {
        try (TestCluster cluster = TestCluster.open(o -> o.size(size))) {
          cluster.members().forEach(TestMember::kill);
          cluster.members().forEach(TestMember::loseDisk);
          cluster.members().forEach(TestMember::restart);
          cluster.leader();
        }
      }
    }
  }
}
