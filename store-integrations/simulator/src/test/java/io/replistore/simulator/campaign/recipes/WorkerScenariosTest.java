package io.replistore.simulator.campaign.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Outages and bad items need opposite remedies, so a change must pass all rows. There are three
 * workers with eight threads each, and an outage lasts five minutes. Without the option {@code
 * outage}, the limits on dead letters and failed calls are those of 0.6.0, with its spread. In 11
 * seeds, 0.6.0 made 8 to 16 dead letters in the outage of 98 %, and 40 to 80 in that of 90 %.
 */
@Simulated(seeds = 1, minutesMax = 120)
@NeedsProcesses
class WorkerScenariosTest {
  private static final Duration OUTAGE = Duration.ofMinutes(5);

  private enum Scenario {
    OUTAGE_WITH_BACKLOG,
    OUTAGE_WITH_TRICKLE,
    /** Each call takes 5 s to fail. */
    OUTAGE_WITH_TIMEOUTS,
    OUTAGE_OF_98_PERCENT,
    OUTAGE_OF_90_PERCENT,
    ONE_SICK_WORKER,
    /** Its exception is not that of an outage. */
    ONE_MISCONFIGURED_WORKER,
    ONE_BAD_ITEM,
    MANY_BAD_ITEMS,
    RETRY_BEHIND_BAD_ITEMS,
    NEW_BEHIND_BAD_ITEMS
  }

  private Simulation simulation;
  private Scenario scenario;
  private SharedQueue queue;
  private Duration outageEnd = Duration.ZERO;
  private int added;
  private int failedCalls;

  /** Since when each good item has been waiting for a call. */
  private final Map<String, Duration> waiting = new HashMap<>();

  private Duration longestWait = Duration.ZERO;

  /**
   * @param secondsMax for the longest wait of the good items behind bad ones, and otherwise for
   *     emptying the queue, from the end of the outage
   */
  @ParameterizedTest
  @CsvSource(
      nullValues = "none",
      textBlock =
          """
          # scenario,             option, limit, dead letters, failed calls, seconds
          OUTAGE_WITH_BACKLOG,    false,  5,     0,            1150,         12
          OUTAGE_WITH_BACKLOG,    false,  3,     0,            1150,         12
          OUTAGE_WITH_BACKLOG,    false,  2,     140,          1150,         12
          OUTAGE_WITH_BACKLOG,    false,  none,  0,            1150,         12
          OUTAGE_WITH_TRICKLE,    false,  5,     5,            200,          12
          OUTAGE_WITH_TIMEOUTS,   false,  2,     0,            225,          20
          OUTAGE_OF_98_PERCENT,   false,  5,     20,           500,          20
          OUTAGE_OF_90_PERCENT,   false,  5,     88,           720,          20
          ONE_SICK_WORKER,        false,  5,     0,            17,           60
          ONE_BAD_ITEM,           false,  5,     1,            7,            16
          MANY_BAD_ITEMS,         false,  5,     100,          515,          1100
          RETRY_BEHIND_BAD_ITEMS, false,  5,     100,          515,          800
          NEW_BEHIND_BAD_ITEMS,   false,  5,     30,           170,          1.1
          OUTAGE_WITH_BACKLOG,    true,   2,     0,            170,          12
          OUTAGE_WITH_TRICKLE,    true,   2,     0,            170,          12
          OUTAGE_OF_90_PERCENT,   true,   5,     40,           400,          20
          ONE_SICK_WORKER,        true,   2,     0,            17,           60
          ONE_MISCONFIGURED_WORKER, true, 5,     0,            3200,         110
          MANY_BAD_ITEMS,         true,   5,     100,          500,          16
          RETRY_BEHIND_BAD_ITEMS, true,   5,     100,          501,          1.1
          NEW_BEHIND_BAD_ITEMS,   true,   5,     30,           150,          1.1
          """)
  void scenario_staysWithinItsLimits(
      Scenario chosen,
      boolean isDeclared,
      Long limit,
      int deadLettersMax,
      int failedCallsMax,
      double secondsMax) {
    simulation = Simulation.current();
    scenario = chosen;
    ReplicatedStore store = InMemoryStore.create();
    queue = store.coordination().queue("work");
    outageEnd =
        chosen.name().startsWith("OUTAGE") ? simulation.elapsed().plus(OUTAGE) : Duration.ZERO;
    for (int i = 0; i < 3; i++) {
      boolean isSick = chosen.name().endsWith("WORKER") && i == 0;
      new LossyInstance(new Dice(simulation), store, "instance-" + i)
          .recipes
          .queue("work", o -> o.deliveriesMax(limit == null ? QueueOptions.UNLIMITED : limit))
          .worker(claim -> handle(claim, isSick), o -> options(o, isDeclared));
    }
    simulation.sleep(Duration.ofMillis(100));

    Duration measured = run();

    assertThat(queue.deadLetters().size()).as("dead letters").isLessThanOrEqualTo(deadLettersMax);
    assertThat(failedCalls).as("failed calls").isLessThanOrEqualTo(failedCallsMax);
    assertThat(measured.toMillis() / 1000.0).as("seconds").isLessThanOrEqualTo(secondsMax);
  }

  private static WorkerOptions options(WorkerOptions defaults, boolean isDeclared) {
    return (isDeclared ? defaults.outage(e -> e instanceof ConnectException) : defaults)
        .concurrency(8);
  }

  private Duration run() {
    switch (scenario) {
      case OUTAGE_WITH_BACKLOG, OUTAGE_WITH_TIMEOUTS -> add("good", 1_000, 0);
      case OUTAGE_WITH_TRICKLE -> add("good", 60, 5);
      case OUTAGE_OF_98_PERCENT -> addWithLocalOnes(50);
      case OUTAGE_OF_90_PERCENT -> addWithLocalOnes(10);
      case ONE_SICK_WORKER -> add("slow", 400, 0);
      case ONE_MISCONFIGURED_WORKER -> add("slow", 800, 0);
      case ONE_BAD_ITEM -> add("bad", 1, 0);
      case MANY_BAD_ITEMS -> add("bad", 100, 0);
      case RETRY_BEHIND_BAD_ITEMS -> {
        add("bad", 100, 0);
        add("flaky", 1, 0);
        return awaitGoodItems();
      }
      case NEW_BEHIND_BAD_ITEMS -> {
        add("bad", 30, 0);
        add("slow", 30, 1);
        return awaitGoodItems();
      }
    }
    simulation.sleep(outageEnd.minus(simulation.elapsed()));
    Duration began = simulation.elapsed();
    while (queue.size() > 0) {
      simulation.sleep(Duration.ofMillis(500));
    }
    return simulation.elapsed().minus(began);
  }

  /** A local item does not need the dependency. */
  private void addWithLocalOnes(int oneIn) {
    for (int i = 1; i <= 300; i++) {
      add(i % oneIn == 0 ? "local" : "good", 1, 1);
    }
  }

  private void add(String kind, int count, int secondsApart) {
    for (int i = 0; i < count; i++) {
      String item = kind + "-" + added++;
      if (!kind.equals("bad")) {
        waiting.put(item, simulation.elapsed());
      }
      queue.add(item);
      simulation.sleep(Duration.ofSeconds(secondsApart));
    }
  }

  private Duration awaitGoodItems() {
    while (!waiting.isEmpty()) {
      simulation.sleep(Duration.ofMillis(500));
    }
    return longestWait;
  }

  private void handle(Claim claim, boolean isSick) throws IOException {
    String item = claim.utf8();
    if (isSick || (simulation.elapsed().compareTo(outageEnd) < 0 && !item.startsWith("local"))) {
      failedCalls++;
      if (scenario == Scenario.OUTAGE_WITH_TIMEOUTS) {
        simulation.sleep(Duration.ofSeconds(5));
      }
      throw scenario == Scenario.ONE_MISCONFIGURED_WORKER
          ? new IOException("wrong password")
          : new ConnectException("refused");
    }
    if (item.startsWith("bad") || (item.startsWith("flaky") && claim.deliveries() == 1)) {
      failedCalls++;
      throw new IOException("rejected");
    }
    Duration wait = simulation.elapsed().minus(waiting.remove(item));
    longestWait = wait.compareTo(longestWait) > 0 ? wait : longestWait;
    if (item.startsWith("slow")) {
      simulation.sleep(Duration.ofSeconds(scenario == Scenario.NEW_BEHIND_BAD_ITEMS ? 10 : 2));
    }
  }
}
