package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;

/** The leader and a follower of a three-member cluster respond as etcd does. */
class ClusterConformanceTest {
  @Nested
  class Leader extends OfThree {
    @Override
    TestMember choose(TestCluster cluster) {
      return cluster.leader();
    }
  }

  @Nested
  class Follower extends OfThree {
    @Override
    TestMember choose(TestCluster cluster) {
      return cluster.followers().get(0);
    }

    @Override
    protected List<String> transcripts() {
      return withoutSample(super.transcripts());
    }
  }

  @Nested
  class Sample extends OfThree {
    @Override
    TestMember choose(TestCluster cluster) {
      return cluster.followers().get(0);
    }

    @Override
    protected List<String> transcripts() {
      return sample();
    }

    @Override
    protected List<String> asyncTranscripts() {
      return List.of();
    }
  }

  abstract static class OfThree extends ShortConformanceSuite {
    /** The member that receives the requests. */
    abstract TestMember choose(TestCluster cluster);

    @Override
    protected ReplicatedStore open(StoreLimits limits) {
      TestCluster cluster =
          TestCluster.open(
              o -> o.awaitTimeout(Duration.ofMinutes(1)).config(c -> c.limits(limits)));
      ReplicatedStore store = choose(cluster).store();
      return Proxies.of(
          ReplicatedStore.class,
          store,
          (method, args) -> {
            if (method.getName().equals("leases")) {
              // Leases are listed from local state, which this read brings up to date.
              store.kv().get("any");
            }
            Object response = Proxies.call(store, method, args);
            if (method.getName().equals("close")) {
              cluster.close();
            }
            return response;
          });
    }
  }
}
