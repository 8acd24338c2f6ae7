package io.replistore.simulator.campaign;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.PlantedBug;
import io.replistore.simulator.worker.Outcome;
import io.replistore.simulator.worker.WorkerProcess;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The test of the mixed campaign: runs it on each planted bug by itself, and reports the seeds
 * until it fails. It takes long, so its name keeps it out of builds; {@code .ci/planted-bugs} runs
 * it.
 */
class PlantedBugSearch {
  private static final String CAMPAIGN =
      "[engine:junit-jupiter]/[class:"
          + MixedCampaignTest.class.getName()
          + "]/[method:anyDeployment_underAnyIncidents_keepsAllGuarantees(io.replistore.simulator.Simulation)]";
  private static final int MINUTES_MAX = 30;
  private static final int FOUND_PERCENT_MIN = 80;

  private final long firstSeed = Long.getLong("replistore.seed", new Random().nextLong(1L << 40));
  private final int seedsMax = Integer.getInteger("replistore.seeds", 50);

  private final Set<Long> controlledSeeds = new HashSet<>();

  private final LongAdder cpuNanos = new LongAdder();

  @TempDir Path directory;

  @Test
  void campaign_findsMostPlantedBugs() throws Exception {
    Pattern wanted = Pattern.compile(System.getProperty("replistore.bugs", ""));
    List<PlantedBug> bugs =
        PlantedBug.all().stream().filter(bug -> wanted.matcher(bug.name()).find()).toList();
    assertThat(bugs).as("the bugs whose names contain %s", wanted).isNotEmpty();

    assertThat(100 * search(bugs) / bugs.size())
        .as("percent found")
        .isGreaterThanOrEqualTo(FOUND_PERCENT_MIN);
  }

  /** Each file of the catalogue begins with a bug that takes few seeds. */
  @Test
  void campaign_findsTheFirstBugOfEachArea() throws Exception {
    Set<String> areas = new HashSet<>();
    List<PlantedBug> bugs = PlantedBug.all().stream().filter(bug -> areas.add(bug.area())).toList();

    assertThat(search(bugs)).as("bugs found").isEqualTo(bugs.size());
  }

  /** Returns how many of {@code bugs} the campaign finds. */
  private int search(List<PlantedBug> bugs) throws Exception {
    System.out.println("seeds until each bug is found, from seed " + firstSeed + ":");
    ExecutorService threads =
        Executors.newFixedThreadPool(
            Integer.getInteger("replistore.workers", Runtime.getRuntime().availableProcessors()));
    int found = 0;
    try (WorkerProcess control = new WorkerProcess()) {
      for (Future<Boolean> search :
          bugs.stream().map(bug -> threads.submit(() -> isFound(bug, control))).toList()) {
        found += search.get() ? 1 : 0;
      }
    } finally {
      threads.shutdownNow();
    }

    System.out.printf(
        "found %d of %d within %d seeds, in %d CPU s for each bug found%n",
        found, bugs.size(), seedsMax, NANOSECONDS.toSeconds(cpuNanos.sum()) / Math.max(1, found));
    return found;
  }

  private boolean isFound(PlantedBug bug, WorkerProcess control) throws IOException {
    int seeds = 0;
    while (seeds < seedsMax) {
      try (WorkerProcess worker = startWorker(bug, directory)) {
        Outcome outcome;
        do {
          outcome = worker.run(CAMPAIGN, firstSeed + seeds++, MINUTES_MAX);
          cpuNanos.add(outcome.cpuNanos());
        } while (outcome.failure() == null && !outcome.endsWorker() && seeds < seedsMax);
        if (outcome.failure() != null) {
          requirePassWithoutBug(control, outcome.seed());
          report(bug, seeds, outcome);
          return true;
        }
      }
    }
    System.out.println("missed  " + bug);
    return false;
  }

  /** A seed that always fails would seem to find every bug. */
  private synchronized void requirePassWithoutBug(WorkerProcess control, long seed) {
    if (controlledSeeds.add(seed)) {
      assertThat(control.run(CAMPAIGN, seed, MINUTES_MAX).failure())
          .as("seed %d without a planted bug", seed)
          .isNull();
    }
  }

  private static void report(PlantedBug bug, int seeds, Outcome failed) {
    String reason =
        failed
            .failure()
            .toString()
            .replace("java.lang.AssertionError:", "")
            .replaceAll("\\s+", " ")
            .strip();
    assertThat(reason)
        .as("a checker's failure with %s", bug)
        .doesNotContainPattern("(NoSuch\\w+|NoClassDefFound|Linkage)Error|worker JVM has exited");
    System.out.printf("%6s  %s: %.200s%n", seeds, bug, reason);
  }

  /** A worker's class path begins with that of the context class loader. */
  static WorkerProcess startWorker(PlantedBug bug, Path directory) throws IOException {
    Path classes = Files.createDirectories(directory.resolve(bug.name()));
    bug.compile(classes);
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader planted = new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
      Thread.currentThread().setContextClassLoader(planted);
      return new WorkerProcess();
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
