package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.simulator.Simulated;
import java.io.IOException;
import java.nio.file.Files;

/** One case of {@link SelfRepairTest}, for the default build. */
class SelfRepairSampleTest extends SelfRepairFixture {
  @Simulated(seeds = 1)
  void dataFileIsMissing_repairsItself() throws IOException {
    open(o -> o);
    Files.delete(largest("state/db/.*sst"));

    ReplicatedStore store = start(cluster.config("c"));

    awaitRepaired(store);
    assertEqualHashes(store);
  }
}
