package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.NeedsSockets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;

/** A single-member Raft store on disk responds as etcd does. */
@NeedsSockets
class RaftConformanceTest extends ShortConformanceSuite {
  @TempDir Path directory;

  private final AtomicInteger number = new AtomicInteger();

  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    Path own = directory.resolve("store" + number.incrementAndGet());
    return RaftStore.open(new TcpCluster(own, 1, o -> o.limits(limits)).config("a").build());
  }
}
