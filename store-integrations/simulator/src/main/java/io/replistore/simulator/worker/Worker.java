package io.replistore.simulator.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.rocksdb.NativeLibrary;
import io.replistore.simulator.agent.Agent;
import io.replistore.simulator.device.World;
import io.replistore.simulator.runtime.LostFailures.Lost;
import io.replistore.simulator.runtime.Scheduler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/**
 * The main class of a worker JVM. For each request on its input, it runs a test with its whole
 * JUnit life cycle inside a simulation, and prints the {@link Outcome}.
 */
public final class Worker {
  /** The system property that is set in a worker. */
  public static final String PROPERTY = "replistore.simulator.worker";

  /** Begins a line with an outcome. The JVM prints to the same stream. */
  static final String OUTCOME = "replistore-outcome ";

  /** How long a thread may run without a thread switch, by the {@link WorkClock}. */
  private static final int STUCK_SECONDS = Integer.getInteger("replistore.simulator.stuck", 60);

  private static final int RUN_SECONDS_MAX = 600;
  private static final double HEAP_SHARE_MAX = 0.5;

  private final Path directory = Path.of(System.getProperty("java.io.tmpdir"));
  private final RunOutput output = new RunOutput();

  private final boolean isDebugged =
      ManagementFactory.getRuntimeMXBean().getInputArguments().toString().contains("jdwp");

  private Worker() {}

  /** Serves requests until its input ends. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    PrintStream responses = System.out;
    Worker worker = new Worker();
    PrintStream captured = new PrintStream(worker.output, true, UTF_8);
    System.setOut(captured);
    System.setErr(captured);
    SpringState.configure();
    NativeLibrary.load(); // This may start a process.
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      String[] request = line.split(" ", 4);
      Outcome outcome =
          worker.run(
              Long.parseLong(request[0]),
              Integer.parseInt(request[1]),
              new FaultSelection(request[2]),
              request[3]);
      responses.println("\n" + OUTCOME + outcome.encode());
      responses.flush();
    }
    try {
      Coverage.write();
      DurableFiles.deleteTree(Path.of(System.getProperty(PROPERTY)));
    } catch (IOException e) {
      e.printStackTrace(responses);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private Outcome run(long seed, int minutesMax, FaultSelection faults, String test)
      throws IOException, InterruptedException {
    long cpuBefore = cpuNanos();
    SpringState.reset();
    Path files = Files.createDirectories(directory.resolve("run"));
    Scheduler scheduler = new Scheduler(seed, TimeUnit.MINUTES.toNanos(minutesMax));
    World world = World.begin(seed, scheduler, files);
    world.faults().select(faults.predicate());
    output.begin(scheduler);
    scheduler.lostFailures().setTimeline(world.timeline()::lines);
    List<Throwable> failures = new ArrayList<>();
    scheduler.start(() -> execute(test, failures));
    AssertionError stuck = await(scheduler);
    Throwable failure = stuck != null ? stuck : scheduler.failure();
    if (failure == null && !failures.isEmpty()) {
      failure = failures.getFirst();
    }
    long nanos = scheduler.now();
    List<String> timeline = world.timeline().lines();
    Lost lost = scheduler.lostFailures().first(failure);
    if (lost != null && (failure == null || failure instanceof TestAbortedException)) {
      failure = lost.report;
      nanos = lost.nanos;
      timeline = lost.timeline;
    } else if (lost != null && failure != null) {
      failure.addSuppressed(lost.report);
    }
    failure = Agent.failure().isPresent() ? Agent.failure().get() : failure;
    if (failure != null && scheduler.handOff() != null) {
      failure.addSuppressed(scheduler.handOff());
    }
    if (stuck == null) {
      world.end();
      DurableFiles.deleteTree(files);
    }
    return new Outcome(
        seed,
        scheduler.trace(),
        scheduler.switches(),
        nanos,
        cpuNanos() - cpuBefore,
        failure,
        timeline,
        world.faults().injected(),
        world.tally(),
        output.text(),
        stuck != null || isLeaking());
  }

  /** Killed threads never clean up, so static fields may keep what earlier runs have left. */
  private static boolean isLeaking() {
    if (usedShare() > HEAP_SHARE_MAX) {
      System.gc();
    }
    return usedShare() > HEAP_SHARE_MAX;
  }

  private static double usedShare() {
    Runtime jvm = Runtime.getRuntime();
    return (double) (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  /** Waits for the end of the run, or returns where it is stuck. */
  private @Nullable AssertionError await(Scheduler scheduler) throws InterruptedException {
    WorkClock clock = new WorkClock(Worker::cpuNanos);
    long switches = -1;
    Duration lastSwitch = Duration.ZERO;
    while (!scheduler.awaitEnd(WorkClock.TICK.toMillis())) {
      Duration now = isDebugged ? Duration.ZERO : clock.tick();
      lastSwitch = scheduler.switches() == switches ? lastSwitch : now;
      switches = scheduler.switches();
      if (now.minus(lastSwitch).toSeconds() >= STUCK_SECONDS) {
        return Scheduler.whereIsRunning(
            "cannot be simulated: for "
                + STUCK_SECONDS
                + " real seconds it has been waiting in native code, for a monitor of the JDK, or"
                + " in an endless loop");
      }
      if (now.toSeconds() >= RUN_SECONDS_MAX) {
        return Scheduler.whereIsRunning(
            "still runs after " + RUN_SECONDS_MAX + " real seconds; does a loop never wait?");
      }
    }
    return null;
  }

  private static void execute(String test, List<Throwable> failures) {
    Launcher launcher =
        LauncherFactory.create(
            LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableTestEngineAutoRegistration(true)
                .build());
    List<TestIdentifier> finished = new ArrayList<>();
    launcher.execute(
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectUniqueId(test))
            .filters(EngineFilter.includeEngines("junit-jupiter"))
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            // Timeouts are for real time, so the build's JVM applies them.
            .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled")
            .build(),
        new TestExecutionListener() {
          @Override
          public void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
            finished.add(identifier);
            result.getThrowable().ifPresent(failures::add);
          }
        });
    if (failures.isEmpty() && finished.stream().noneMatch(TestIdentifier::isTest)) {
      failures.add(new AssertionError("the worker JVM did not find or did not run " + test));
    }
  }
}
