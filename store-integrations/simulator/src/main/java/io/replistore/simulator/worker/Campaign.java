package io.replistore.simulator.worker;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.simulator.device.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Runs the seeds of one test, and reports the result. */
public final class Campaign {
  /** A campaign that was asked for continues after a failure, up to this many. */
  private static final int FAILURES_MAX = 20;

  private static final Duration UNLIMITED = Duration.ofDays(10_000);

  /** Workers are reused, because loading and rewriting the classes takes seconds. */
  private static final Queue<WorkerProcess> IDLE = new ConcurrentLinkedQueue<>();

  /**
   * A test.
   *
   * @param id its JUnit unique ID
   */
  public record Test(String id, Class<?> type, String method, int seeds, int minutesMax) {}

  private final Test test;
  private final boolean isRepeat;
  private final boolean isRequested;
  private final long firstSeed;
  private final long seeds;
  private final Deadline deadline;
  private final FaultSelection faults;

  @GuardedBy("this")
  private final List<Outcome> failures = new ArrayList<>();

  @GuardedBy("this")
  private final Tally tally = new Tally();

  @GuardedBy("this")
  private long started;

  @GuardedBy("this")
  private long finished;

  @GuardedBy("this")
  private long skipped;

  @GuardedBy("this")
  private long simulatedNanos;

  @GuardedBy("this")
  private long cpuNanos;

  /** Reads from the system properties which seeds to run. */
  public Campaign(Test test) {
    if (test.seeds < 1 || test.minutesMax < 1) {
      throw new InvalidConfigException(
          "@Simulated",
          "seeds = " + test.seeds + ", minutesMax = " + test.minutesMax,
          "must both be at least 1");
    }
    Settings.rejectTypos();
    this.test = test;
    Optional<Long> seed = Settings.number("replistore.seed", 0);
    Optional<Long> count = Settings.number("replistore.seeds", 1);
    Optional<Duration> time = Settings.number("replistore.minutes", 1).map(Duration::ofMinutes);
    isRequested = count.isPresent() || time.isPresent();
    isRepeat = seed.isPresent() && !isRequested;
    firstSeed = seed.orElse(time.isPresent() ? ThreadLocalRandom.current().nextLong(1L << 40) : 1);
    seeds = count.orElse(time.isPresent() ? Long.MAX_VALUE : isRepeat ? 1L : test.seeds);
    deadline = Deadline.inRealTime(time.orElse(UNLIMITED));
    faults = FaultSelection.fromSettings(isRepeat);
  }

  /** Throws if a seed fails. */
  public void run() {
    long workers =
        Settings.number("replistore.workers", 1)
            .orElse(isRequested ? Runtime.getRuntime().availableProcessors() : 1L);
    Stream.generate(() -> CompletableFuture.runAsync(this::work, task -> new Thread(task).start()))
        .limit(Math.min(workers, seeds))
        .toList()
        .forEach(CompletableFuture::join);
    report();
  }

  private void work() {
    for (long seed = nextSeed(); seed >= 0; seed = nextSeed()) {
      record(runSeed(seed, faults));
    }
  }

  private Outcome runSeed(long seed, FaultSelection selection) {
    WorkerProcess idle = IDLE.poll();
    WorkerProcess worker = idle == null ? new WorkerProcess() : idle;
    Outcome outcome = worker.run(test.id, seed, test.minutesMax, selection);
    if (outcome.endsWorker()) {
      worker.close();
    } else {
      IDLE.add(worker);
    }
    return outcome;
  }

  /** Negative at the end. */
  private synchronized long nextSeed() {
    boolean isOver =
        started == seeds
            || deadline.isOver()
            || failures.size() >= (isRequested ? FAILURES_MAX : 1);
    return isOver ? -1 : firstSeed + started++;
  }

  private synchronized void record(Outcome outcome) {
    finished++;
    simulatedNanos += outcome.simulatedNanos();
    cpuNanos += outcome.cpuNanos();
    tally.addAll(outcome.tally());
    if (outcome.failure() instanceof TestAbortedException) {
      skipped++;
    } else if (outcome.failure() != null) {
      failures.add(outcome);
      if (isRequested) {
        System.out.println(FailureReport.summary(outcome).lines().findFirst().orElseThrow());
      }
    }
    if (isRepeat) {
      System.out.print(outcome.output());
      outcome.timeline().forEach(System.out::println);
      System.out.printf("trace %016x of %d thread switches%n", outcome.trace(), outcome.switches());
    }
  }

  private synchronized void report() {
    System.out.printf(
        Locale.ROOT,
        "%s.%s: %d of %d seeds passed, from seed %d; %.0f simulated s in %.1f CPU s; %s%n",
        test.type.getSimpleName(),
        test.method,
        finished - skipped - failures.size(),
        finished,
        firstSeed,
        simulatedNanos / 1e9,
        cpuNanos / 1e9,
        tally);
    failures.sort(Comparator.comparingLong(Outcome::seed));
    if (!failures.isEmpty()) {
      throw investigate(failures.getFirst());
    }
    if (skipped == finished) {
      throw new TestAbortedException("an assumption has failed with every seed");
    }
  }

  @GuardedBy("this")
  private AssertionError investigate(Outcome failed) {
    FailureReport report = new FailureReport(test, failures, faults);
    // More runs would stop at each breakpoint, or get stuck for a minute again.
    boolean isDebugged = Settings.get("replistore.simulator.jvm").orElse("").contains("jdwp");
    if (!isDebugged && !failed.endsWorker()) {
      Outcome again = runAgain(failed.seed());
      if (again.trace() != failed.trace() || again.failure() == null) {
        report.addDivergence(again);
      } else if (faults.equals(FaultSelection.ALL)) {
        Shrinker.shrink(failed, selection -> runSeed(failed.seed(), selection))
            .ifPresent(report::addShrunk);
      }
    }
    return report.toError();
  }

  /**
   * Shows whether a seed depends on what earlier seeds have left in its JVM: the first seed now
   * runs after itself, and a later one in a new JVM, as the repeat command runs it.
   */
  private Outcome runAgain(long seed) {
    if (seed == firstSeed) {
      return runSeed(seed, faults);
    }
    try (WorkerProcess worker = new WorkerProcess()) {
      return worker.run(test.id, seed, test.minutesMax, faults);
    }
  }
}
