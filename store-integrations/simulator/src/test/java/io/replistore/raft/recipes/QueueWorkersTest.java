package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers on several instances: what an item costs, and what a failing instance does to items. */
@NeedsProcesses
@Simulated(seeds = 1, minutesMax = 20)
class QueueWorkersTest {
  private Simulation simulation;
  private SimulatedCluster cluster;
  private int done;
  private int failed;

  private void open(int members) {
    simulation = Simulation.current();
    cluster = simulation.cluster(o -> o.size(members));
    cluster.awaitHealthy();
  }

  private static SharedQueue orders(SimulatedMember member) {
    return member.store().coordination().queue("orders", o -> o.sizeMax(1_000).deliveriesMax(5));
  }

  private void startWorker(
      SimulatedMember member, int concurrency, int millis, BooleanSupplier isSick) {
    QueueHandler handler =
        claim -> {
          if (isSick.getAsBoolean()) {
            failed++;
            throw new IllegalStateException("connection refused");
          }
          Thread.sleep(millis);
          done++;
        };
    var _ = member.call(() -> orders(member).worker(handler, o -> o.concurrency(concurrency)));
  }

  private void add(int items, int pauseMillis) {
    SimulatedMember producer = cluster.leader();
    for (int i = 0; i < items; i++) {
      producer.call(() -> {
        new Thread(() -> orders(producer).add("order")).start();
        return true;
      });
      simulation.sleep(Duration.ofMillis(pauseMillis));
    }
  }

  private void awaitDone(int items, int seconds) {
    for (int i = 0; i < seconds && done < items; i++) {
      simulation.sleep(Duration.ofSeconds(1));
    }
    assertThat(done).as("completed items").isEqualTo(items);
  }

  private static boolean isBlocked(SimulatedMember member) {
    return member.call(() -> member.store().status().alarms().contains(Alarm.RECIPE_BLOCKED));
  }

  private int[] delayAndCountWrites() {
    Duration delay = Duration.ofMillis(25);
    int[] writes = {0};
    for (SimulatedMember from : cluster.members()) {
      cluster.members().stream()
          .filter(to -> to != from)
          .forEach(to -> simulation.network().delay(from, to, delay, delay));
      var _ =
          from.store()
              .monitoring()
              .addTimingListener(
                  new TimingListener() {
                    @Override
                    public void onRequest(Operation operation, Throwable failure, long nanos) {
                      writes[0] += operation == Operation.TXN ? 1 : 0;
                    }
                  });
    }
    return writes;
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "7, 1", "3, 300", "7, 300"})
  void slowWrites_anItemOfABacklogCostsAtMostThree(int instances, int priorities) {
    open(instances);
    SimulatedMember producer = cluster.leader();
    for (int i = 0; i < 300; i++) {
      int priority = i % priorities;
      producer.call(() -> ranked(producer).add("order", priority));
    }
    int[] writes = delayAndCountWrites();

    for (SimulatedMember member : cluster.members()) {
      var _ = member.call(() -> ranked(member).worker(claim -> done++, o -> o.concurrency(2)));
    }

    awaitDone(300, 60);
    assertThat(writes[0]).as("writes besides the adds").isLessThan(600);
  }

  private static SharedPriorityQueue ranked(SimulatedMember member) {
    return member.store().coordination().priorityQueue("ranked");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7})
  void slowWrites_anItemCostsThree(int instances) {
    open(Math.max(3, instances));
    cluster
        .members()
        .subList(0, instances)
        .forEach(member -> startWorker(member, 28 / instances, 0, () -> false));
    int[] writes = delayAndCountWrites();
    simulation.sleep(Duration.ofSeconds(2));
    writes[0] = 0;

    add(100, 25);

    awaitDone(100, 5);
    simulation.sleep(Duration.ofSeconds(1));
    assertThat(writes[0]).isBetween(200, 330);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3_000})
  void oneSickInstance_causesNoDeadLetter_showsInHealth_andReturns(int pauseMillis) {
    open(3);
    SimulatedMember sick = cluster.members().get(0);
    boolean[] isRepaired = {false};
    cluster
        .members()
        .forEach(member -> startWorker(member, 8, 2_000, () -> member == sick && !isRepaired[0]));
    int items = pauseMillis < 100 ? 200 : 20;

    add(items, pauseMillis);

    assertThat(isBlocked(sick)).isTrue();
    awaitDone(items, 60);
    assertThat(failed).isLessThan(30);
    simulation.sleep(Duration.ofSeconds(75));
    assertThat(isBlocked(sick)).isTrue();
    isRepaired[0] = true;
    add(40, 10);
    awaitDone(items + 40, 20);
    assertThat(isBlocked(sick)).isFalse();
  }

  @Test
  void outageOfFiveMinutes_causesNoDeadLetterInABacklog() {
    open(3);
    add(1_000, 1);
    Duration end = simulation.elapsed().plusMinutes(5);

    cluster
        .members()
        .forEach(
            member -> startWorker(member, 8, 10, () -> simulation.elapsed().compareTo(end) < 0));

    simulation.sleep(Duration.ofSeconds(299));
    assertThat(cluster.members()).allMatch(QueueWorkersTest::isBlocked);
    awaitDone(1_000, 30);
    simulation.sleep(Duration.ofSeconds(75)); // for an instance that has got no item since
    add(40, 10);
    awaitDone(1_040, 5);
    assertThat(cluster.members()).noneMatch(QueueWorkersTest::isBlocked);
  }

  @Test
  void workerIsKilled_itsShareDoesNotWaitForItsSession() {
    open(3);
    cluster.members().forEach(member -> startWorker(member, 1, 0, () -> false));
    simulation.sleep(Duration.ofSeconds(1));
    cluster.members().stream()
        .filter(member -> member != cluster.leader())
        .findAny()
        .orElseThrow()
        .kill();

    add(30, 1);

    awaitDone(30, 2);
  }
}
