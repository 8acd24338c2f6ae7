package io.replistore.spring.simulated;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * The scheduled jobs of a Raft cluster, first under graceful deployments, then under all faults.
 */
@NeedsManySeeds
class JobCampaignTest {
  private static final Duration DEPLOYMENTS = Duration.ofSeconds(35);
  private static final Duration FAULTS = Duration.ofSeconds(40);

  /** A clock that was ahead shifts a job by up to a minute; its period and a failover follow. */
  private static final Duration RECOVERY = Duration.ofSeconds(90);

  private static final DateTimeFormatter YEARLY_CRON =
      DateTimeFormatter.ofPattern("s m H d M *", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** What a seed draws. A pool size of 0 means a thread per run. */
  private record Plan(int poolSize, Duration drain, Duration initialDelay, Instant yearlyTick) {}

  private Simulation simulation;
  private Plan plan;
  private WallClocks clocks;
  private JobLedger ledger;
  private SimulatedCluster cluster;

  @Simulated(seeds = 2)
  void deploymentsAndFaults_eachTickRunsOnce(Simulation current) {
    simulation = current;
    simulation.sleep(upTo(60));
    // The last deployment and its late runs need up to 25 s more, so this is during the faults.
    Instant tick = Instant.now().plus(DEPLOYMENTS).plusSeconds(25).plus(upTo(20));
    plan =
        new Plan(
            oneOf(0, 1, 1, 2, 10),
            upTo(oneOf(0, 8)),
            Duration.ofSeconds(oneOf(0, 3, 10)),
            tick.truncatedTo(ChronoUnit.SECONDS));
    simulation.note(plan + " at " + Instant.now());
    clocks = new WallClocks();
    ledger = new JobLedger(clocks);
    cluster = simulation.cluster(o -> o.launch(this::start));

    deployGracefully();
    injectFaults();
  }

  private void deployGracefully() {
    Instant from = Instant.now();
    for (int step = 0; Instant.now().isBefore(from.plus(DEPLOYMENTS)); step++) {
      simulation.sleep(untilAroundATick());
      if (simulation.random().nextInt(3) > 0) {
        cluster.members().get(step % cluster.members().size()).stop();
      } else if (cluster.members().size() == 3) {
        cluster.join("n" + step, config -> config.neverVotes());
      } else {
        SimulatedMember added = cluster.members().get(3);
        added.stop();
        cluster.retire(added);
      }
      cluster.awaitHealthy();
    }
    Instant to = Instant.now();
    simulation.sleep(JobLedger.LATENESS_MAX);

    ledger.checkEveryTickWasCalled(from, to);
    ledger.checkIntervals(from, plan.initialDelay(), plan.drain());
  }

  private void injectFaults() {
    ledger.onFaults();
    clocks.onFaults();
    cluster.injectFaults(FAULTS);

    Instant healed = Instant.now();
    ReplicatedStore store = cluster.leader().store();
    await()
        .atMost(RECOVERY)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          ledger.checkResumed(healed);
          ledger.checkYearlyTickCommitted(plan.yearlyTick(), store);
        });
    ledger.checkNoSuccessWasRepeated(RecordedSuccesses.read(store));
  }

  private ConfigurableApplicationContext start(String[] arguments) {
    clocks.observe();
    return new SpringApplicationBuilder(JobApplication.class)
        .properties(
            "spring.main.banner-mode=off",
            "spring.main.log-startup-info=false",
            "replistore.voters=3",
            "replistore.election-timeout=1s", // Heartbeats cost CPU time.
            "replistore.session-ttl=5s",
            "replistore.history=0",
            "yearly=" + YEARLY_CRON.format(plan.yearlyTick()),
            "initial-delay=" + plan.initialDelay())
        .initializers(context -> register((GenericApplicationContext) context))
        .run(arguments);
  }

  private void register(GenericApplicationContext context) {
    context.registerBean(JobLedger.class, () -> ledger);
    context.registerBean(WebServer.class, () -> new WebServer(plan.drain()));
    if (plan.poolSize() == 0) {
      context.registerBean(SimpleAsyncTaskScheduler.class);
    } else {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setPoolSize(plan.poolSize());
      context.registerBean(ThreadPoolTaskScheduler.class, () -> scheduler);
    }
  }

  /** An idle hand-over takes milliseconds, so one at a random time would rarely meet a tick. */
  private Duration untilAroundATick() {
    int period = oneOf(4_000, 5_000, 12_000);
    long untilTick = period - System.currentTimeMillis() % period;
    return Duration.ofMillis(untilTick + oneOf(-5, -1, 0, 2, 20, 100));
  }

  private Duration upTo(int seconds) {
    return Duration.ofMillis(simulation.random().nextInt(seconds * 1_000 + 1));
  }

  private int oneOf(int... choices) {
    return choices[simulation.random().nextInt(choices.length)];
  }

  /** Drains a slow request in the phase of Spring Boot's graceful shutdown. */
  private record WebServer(Duration drain) implements SmartLifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {
      Simulation.current().sleep(drain);
    }

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public int getPhase() {
      return DEFAULT_PHASE - 1024;
    }
  }
}
