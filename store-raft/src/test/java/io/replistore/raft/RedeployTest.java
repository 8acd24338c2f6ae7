package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsSockets;
import io.replistore.core.Redeployment;
import io.replistore.raft.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application is undeployed while its application server keeps running. */
@NeedsSockets
class RedeployTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path directory;

  @Test
  void close_applicationClassLoader_canBeCollected() throws Exception {
    Redeployment.assertLoaderIsCollected(Application.class, directory);
  }

  /** Opens, uses and closes a store on the server's thread. */
  public static final class Application implements Consumer<Path> {
    @Override
    public void accept(Path directory) {
      RaftStoreConfig config =
          RaftStoreConfig.builder()
              .clusterName("deployed")
              .self("a", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
              .dataDirectory(directory)
              .build();
      try (ReplicatedStore store = RaftStore.open(config)) {
        store.kv().put("k", "v");
        store.kv().get("k");
        for (int i = 0; i < 20; i++) { // enough for the counter to pause once
          store.coordination().counter("c").incrementAndGet();
        }
        var queue = store.coordination().queue("q");
        queue.add("item");
        try (var consumer = queue.consumer()) {
          assertThat(consumer.take(TIMEOUT)).isPresent();
        }
        store.coordination().lock("l").lock(TIMEOUT).close();
        var semaphore = store.coordination().semaphore("s", 2);
        assertThat(semaphore.tryAcquire(2)).isPresent();
        assertThatThrownBy(() -> semaphore.acquire(1, Duration.ofMillis(200)))
            .isInstanceOf(StoreException.class);
        store.watch().key("k", signal -> {}).close();
      }
      try (TestCluster cluster = TestCluster.open()) {
        MemberId next = MemberId.of(cluster.followers().get(0).name());
        cluster.leader().store().cluster().transferLeadership(next);
      }
    }
  }
}
