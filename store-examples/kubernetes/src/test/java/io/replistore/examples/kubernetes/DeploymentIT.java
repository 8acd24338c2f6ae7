package io.replistore.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The pods of the manifests survive restarts, updates and lost volumes while a client submits
 * orders.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "others have one address on loopback")
class DeploymentIT {
  private static final String[] VOTERS = {"orders-0", "orders-1", "orders-2"};

  private static ClassArchive archive;

  @TempDir Path root;

  @BeforeAll
  static void prepareArchive(@TempDir Path directory) {
    archive = new ClassArchive(directory);
  }

  /** A scenario for running pods. */
  private interface Events {
    void happen(SmallKubernetes kubernetes, Orders orders) throws Exception;
  }

  /** A process with this JVM's class path, see {@link SmallKubernetes.Containers}. */
  private static ProcessBuilder process(
      Map<String, String> environment, Path volume, Path certificates, Path etc) {
    ProcessBuilder builder =
        archive.java("-Djdk.net.hosts.file=" + etc.resolve("hosts"), OrderService.class.getName());
    builder.environment().putAll(environment);
    builder.environment().put("REPLISTORE_DATA_DIRECTORY", volume.toString());
    builder
        .environment()
        .replaceAll((name, value) -> value.replace("/certificates/", certificates + "/"));
    return builder;
  }

  /** Starts three voters, runs the scenario, and checks that every pod has all accepted orders. */
  private void run(Events events) throws Exception {
    try (SmallKubernetes kubernetes = new SmallKubernetes(root, DeploymentIT::process)) {
      try {
        kubernetes.startVoters(VOTERS);
        archive.buildOnce();
        try (Orders orders = new Orders(kubernetes)) {
          orders.awaitMore();
          events.happen(kubernetes, orders);
          orders.awaitMore();
          orders.checkAll();
        }
      } catch (Exception | AssertionError e) {
        System.out.println(kubernetes.logs());
        throw new AssertionError(e.getMessage() + "; readiness: " + kubernetes.readiness(), e);
      }
    }
  }

  @Test
  @Tag("processes")
  void pods_updatedAndOneWithoutItsVolume_loseNoOrder() throws Exception {
    run((kubernetes, orders) -> {
      kubernetes.stop("orders-2");
      kubernetes.loseVolume("orders-2");
      kubernetes.startVoters("orders-2");
      kubernetes.update("orders-0");
    });
  }

  @Test
  @Tag("processes")
  void pods_restartedTwoOrThreeAtOnce_findEachOther() throws Exception {
    run((kubernetes, orders) -> {
      kubernetes.stop("orders-0", "orders-1");
      kubernetes.startVoters("orders-1", "orders-0");
      orders.awaitMore();
      kubernetes.stop(VOTERS);
      kubernetes.startVoters(VOTERS);
    });
  }

  @Test
  @Tag("processes")
  void statefulSet_scaledToFiveAndBack_continues() throws Exception {
    run((kubernetes, orders) -> {
      kubernetes.startVoters("orders-3", "orders-4");
      kubernetes.update("orders-2", "orders-3");
      orders.awaitMore();
      kubernetes.stop("orders-4", "orders-3");
    });
  }

  /** Each new pod keeps only the name of its predecessor. */
  @Test
  @Tag("processes")
  void readers_updated_haveAllOrders() throws Exception {
    run((kubernetes, orders) -> {
      kubernetes.startReaders("orders-reader-0", "orders-reader-1");
      kubernetes.stop("orders-reader-0", "orders-reader-1");
      kubernetes.startReaders("orders-reader-0", "orders-reader-1");
    });
  }

  /** Two empty members do not bootstrap a cluster beside the one that has the data. */
  @Test
  @Tag("processes")
  void pods_twoWithoutTheirVolumes_waitUntilOneIsBack() throws Exception {
    run((kubernetes, orders) -> {
      kubernetes.stop("orders-0", "orders-1");
      Path lost = kubernetes.loseVolume("orders-0");
      kubernetes.loseVolume("orders-1");
      kubernetes.launchVoters("orders-0", "orders-1");
      await().atMost(Duration.ofMinutes(1)).until(kubernetes.pod("orders-0")::isLive);
      assertThat(kubernetes.pod("orders-0").put("/orders/none")).isEqualTo(503);
      assertThat(kubernetes.pod("orders-0").isReady()).isFalse();

      kubernetes.stop("orders-0");
      kubernetes.restoreVolume("orders-0", lost);
      kubernetes.startVoters("orders-0");
      orders.awaitMore();
      kubernetes.awaitReady("orders-1");
    });
  }
}
