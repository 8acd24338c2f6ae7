package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.PlantedBug;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.worker.Outcome;
import io.replistore.simulator.worker.WorkerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs each seed of a scenario twice, once on a store whose rule is compiled out. The seed encodes
 * the situation, because a worker gets nothing else.
 *
 * <p>{@code -Dreplistore.situations=REGEX} chooses among all situations, and {@code
 * -Dreplistore.seeds} sets the number of pairs for each.
 */
final class PairedRuns<S> implements AutoCloseable {
  private static final String RESULT = "result: ";
  private static final int SEEDS = Integer.getInteger("replistore.seeds", 3);
  private static final long FIRST_SEED = Long.getLong("replistore.seed", 1);

  private final String test;
  private final List<S> situations;
  private final WorkerProcess with;
  private final WorkerProcess without;

  /** One measurement of the same seeds, with and without the rule. Less is better. */
  record Measured(List<Double> with, List<Double> without) {
    double cost() {
      return mean(with) - mean(without);
    }

    /**
     * Two runs are identical until the rule acts, and differ by chance from then on. A bound from
     * the variance of the differences would excuse a cost that is rare but large.
     */
    double spread() {
      return 1 + mean(without) / 10;
    }

    private static double mean(List<Double> values) {
      return values.stream().mapToDouble(run -> run).average().orElseThrow();
    }
  }

  /** The output of each run. */
  record Results(List<String> with, List<String> without) {
    /** What the scenario has {@linkplain #report reported} as {@code name}. */
    Measured of(String name) {
      Measured measured = new Measured(find(name, with), find(name, without));
      System.out.printf(
          "  %-22s cost %+7.1f, spread %5.1f, %s%n",
          name, measured.cost(), measured.spread(), measured);
      return measured;
    }

    private static List<Double> find(String name, List<String> outputs) {
      return outputs.stream()
          .map(output -> output.replaceAll("(?s).*" + RESULT + name + " (\\S+).*", "$1"))
          .map(Double::valueOf)
          .toList();
    }
  }

  /**
   * Starts both workers.
   *
   * @param scenario has the simulated method {@code run(Simulation)}
   * @param classes an empty directory for the classes that {@code removal} changes
   */
  PairedRuns(Class<?> scenario, List<S> situations, PlantedBug removal, Path classes)
      throws IOException {
    this.test =
        "[engine:junit-jupiter]/[class:%s]/[method:run(%s)]"
            .formatted(scenario.getName(), Simulation.class.getName());
    this.situations = situations;
    this.without = PlantedBugSearch.startWorker(removal, classes);
    this.with = new WorkerProcess();
  }

  /** The situations to run; by default, those that match {@code sample}. */
  Stream<S> chosen(String sample) {
    Pattern wanted = Pattern.compile(System.getProperty("replistore.situations", sample));
    return situations.stream().filter(situation -> wanted.matcher(situation.toString()).find());
  }

  Results run(S situation) {
    System.out.println(situation);
    return new Results(outputs(with, situation), outputs(without, situation));
  }

  private List<String> outputs(WorkerProcess worker, S situation) {
    List<String> outputs = new ArrayList<>();
    for (long round = FIRST_SEED; round < FIRST_SEED + SEEDS; round++) {
      long seed = round * situations.size() + situations.indexOf(situation);
      Outcome outcome = worker.run(test, seed, 30);
      assertThat(outcome.failure()).as("the failure of seed %d", seed).isNull();
      outputs.add(outcome.output());
    }
    return outputs;
  }

  /** For the scenario: the situation of its seed. */
  static <S> S situationOf(Simulation simulation, List<S> situations) {
    return situations.get((int) (simulation.seed() % situations.size()));
  }

  /** For the scenario: counts the seeds of one situation. */
  static long roundOf(Simulation simulation, List<?> situations) {
    return simulation.seed() / situations.size();
  }

  /** For the scenario: passes a measurement to the test. */
  static void report(String name, double value) {
    System.out.println(RESULT + name + " " + Math.floor(10 * value) / 10);
  }

  @Override
  public void close() {
    Stream.of(with, without).forEach(WorkerProcess::close);
  }
}
