package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.worker.Outcome;
import io.replistore.simulator.worker.WorkerProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The traces and the failures of seeds with Spring applications. */
@NeedsProcesses
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SeedOutcomeTest {
  private static WorkerProcess worker;

  @BeforeAll
  static void startWorker() {
    worker = new WorkerProcess();
  }

  @AfterAll
  static void closeWorker() {
    worker.close();
  }

  private static Outcome run(String method, long seed) {
    String id = "[engine:junit-jupiter]/[class:%s]/[method:%s(%s)]";
    return worker.run(
        id.formatted(SpringExamples.class.getName(), method, Simulation.class.getName()), seed, 30);
  }

  @Test
  @Order(1) // Needs a JVM that has not run Spring yet.
  void seed_firstInItsJvmAndAfterAnother_hasTheSameTrace() {
    Outcome first = run("restarts", 1);
    Outcome other = run("restarts", 2);
    Outcome again = run("restarts", 1);

    assertThat(first.failure()).isNull();
    assertThat(again.timeline()).isEqualTo(first.timeline());
    assertThat(again.trace()).isEqualTo(first.trace()).isNotEqualTo(other.trace());
  }

  @Test
  void assertionInAScheduledMethod_failsTheSeed() {
    assertThat(run("assertionInJob", 1).failure()).hasStackTraceContaining("billed twice");
  }

  @Test
  void invalidProperty_failsTheSeedWithoutRestarts() {
    Outcome outcome = run("invalidProperty", 1);

    assertThat(outcome.failure()).hasMessageContaining("replistore.session-ttl");
    assertThat(outcome.timeline()).noneMatch(line -> line.contains("restarts"));
  }
}
