package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An error in application code that the store polls must not stop the member. */
@Simulated(seeds = 1)
@NeedsProcesses
class ApplicationErrorsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path root;
  private final AtomicInteger calls = new AtomicInteger();

  private RaftStoreConfig.Builder config() {
    return RaftStoreConfig.builder()
        .clusterName("errors")
        .self("a", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
        .dataDirectory(root);
  }

  private <T> T failAfterFirstCall() {
    if (calls.incrementAndGet() == 1) {
      throw new IllegalStateException("not ready");
    }
    throw new NoClassDefFoundError("com/example/CloudClient");
  }

  private void assertKeepsPolling(ReplicatedStore store) {
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() -> calls.get() >= 3 || store.status().failure().isPresent());
    assertThat(store.status().failure()).isEmpty();
  }

  @Test
  void discoveryThrowsError_memberKeepsRunning() {
    try (ReplicatedStore store =
        RaftStore.open(config().discover(this::failAfterFirstCall).build())) {
      assertKeepsPolling(store);
    }
  }

  @Test
  void certificateSupplierThrowsError_memberKeepsRunning() {
    try (ReplicatedStore store = RaftStore.open(config().build())) {
      var _ =
          MonitoringExtensions.of(store.monitoring())
              .monitorCertificates("web", this::failAfterFirstCall);
      assertKeepsPolling(store);
    }
  }

  /** A job's threads belong to the store if one of its listeners has scheduled the job. */
  @Test
  void backupTargetThrowsError_memberKeepsRunning() {
    BackupTarget target =
        (BackupTarget)
            Proxy.newProxyInstance(
                BackupTarget.class.getClassLoader(),
                new Class<?>[] {BackupTarget.class},
                (proxy, method, arguments) -> failAfterFirstCall());
    try (ReplicatedStore store = RaftStore.open(config().build())) {
      store.kv().put("ready", "1");
      var _ =
          store
              .watch()
              .watch(
                  KeyRange.single("start"),
                  signal -> store.maintenance().scheduleBackups(target, o -> o.every(MINUTE)));
      store.kv().put("start", "1");
      assertKeepsPolling(store);
    }
  }
}
