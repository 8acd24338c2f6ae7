package io.replistore.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

@Isolated("replaces the standard error stream")
class FailureReportTest {
  private static final Queue<ReplicatedStore> STORES = new ConcurrentLinkedQueue<>();

  @ReplistoreTest
  static class Failing {
    @Test
    void inMemory(ReplicatedStore store, ManualTicker clock) {
      STORES.add(store);
      store.kv().put("/jobs/nightly", "started");
      clock.advance(Duration.ofSeconds(3));
      throw new AssertionError("failed on purpose");
    }

    @Test
    void replicated(TestCluster cluster) {
      STORES.add(cluster.member("a").store());
      cluster.leader().store().kv().put("/jobs/weekly", "started");
      cluster.awaitConverged();
      cluster.member("b").kill();
      throw new AssertionError("failed on purpose");
    }

    @Test
    void withFaults(TestStore test) {
      STORES.add(test.instance("y").store());
      test.store().kv().put("/jobs/hourly", "started");
      test.instance("x").disconnect();
      test.store().kv().put("/jobs/hourly", "done");
      test.instance("a").crash();
      throw new AssertionError("failed on purpose");
    }

    @Test
    void aborted(ReplicatedStore store) {
      store.kv().put("/jobs/none", "not started");
      Assumptions.abort("not here");
    }
  }

  @Test
  void afterEach_failedTest_printsDiagnostics() {
    String printed = errorsOf(() -> run().assertStatistics(all -> all.failed(3).aborted(1)));

    assertThat(printed)
        .contains("inMemory(ReplicatedStore, ManualTicker) failed")
        .contains("clock: PT3S")
        .contains("LEADER")
        .contains("/jobs/nightly = started (revision 2)")
        .contains("member a\n")
        .contains("member b is down")
        .contains("/jobs/weekly = started (revision 2)")
        .containsSubsequence(
            "instance a is down",
            "instance x\n",
            "leader unknown",
            "/jobs/hourly = started",
            "instance y\n",
            "/jobs/hourly = done")
        .doesNotContain("/jobs/none");
    assertThat(STORES).hasSize(3).allSatisfy(FailureReportTest::assertClosed);
  }

  private static Events run() {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(Failing.class))
        .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
        .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
        .execute()
        .testEvents();
  }

  private static void assertClosed(ReplicatedStore store) {
    assertThatThrownBy(store::status).isInstanceOf(StoreClosedException.class);
  }

  private static String errorsOf(Runnable action) {
    PrintStream before = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      action.run();
    } finally {
      System.setErr(before);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }
}
