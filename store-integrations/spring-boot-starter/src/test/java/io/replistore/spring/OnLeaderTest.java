package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Leader;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.recipes.job.ownership.ElectionEvents;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.JobThreads;
import io.replistore.core.time.ManualTicker;
import io.replistore.spring.internal.jobs.JobSites;
import io.replistore.spring.internal.jobs.OverdueRunInterrupter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Runs of {@link OnLeader} methods at startup, at shutdown, and when the leadership is lost. */
class OnLeaderTest {
  private static final KeyRange CANDIDATES = KeyRange.prefix("/coordination/election/eu-billing/");

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(o.limits().toBuilder().quotaBytes(50_000).build()));

  /** What the application gets, because it cannot close a namespace. */
  private final ReplicatedStore part = store.namespace("/app/");

  private final CountDownLatch started = new CountDownLatch(1);
  private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
  private final AtomicInteger runs = new AtomicInteger();

  static class Job {
    @OnLeader("${region}-billing")
    void run(Runnable work) {
      work.run();
    }
  }

  @AfterEach
  void close() {
    mayReturn.complete(null);
    store.close();
  }

  private ApplicationContextRunner application() {
    return ReplistoreAutoConfigurationTest.RUNNER
        .withBean(ReplicatedStore.class, () -> part)
        .withBean(Job.class);
  }

  private interface Scenario {
    void run(Job job, LeaderElections elections, ConfigurableApplicationContext context)
        throws Exception;
  }

  private void run(Scenario scenario) {
    application()
        .withPropertyValues("region=eu")
        .run(c -> scenario.run(c.getBean(Job.class), c.getBean(LeaderElections.class), c));
  }

  private Optional<Leader> leader() {
    return part.coordination().election("eu-billing").leader();
  }

  private void depose() {
    part.kv().delete(CANDIDATES);
  }

  /** Starts a run that does {@code then} once {@link #mayReturn} completes, whatever happens. */
  private CompletableFuture<Void> startStubborn(Job job, Runnable then) throws Exception {
    CompletableFuture<Void> run =
        OwnThread.run(() ->
            job.run(() -> {
              started.countDown();
              mayReturn.join();
              then.run();
            }));
    started.await();
    return run;
  }

  /** Starts a run that returns when interrupted. Yields the caller's interrupt flag afterwards. */
  private CompletableFuture<Boolean> startInterruptible(Job job, Consumer<Job> onInterrupt)
      throws Exception {
    CompletableFuture<Boolean> run =
        OwnThread.call(() -> {
          job.run(() -> {
            try {
              started.countDown();
              new CountDownLatch(1).await();
            } catch (InterruptedException e) {
              onInterrupt.accept(job);
              Thread.currentThread().interrupt();
            }
          });
          return Thread.interrupted();
        });
    started.await();
    return run;
  }

  @Test
  void stop_jobIsRunning_startsNoNewRunAndResignsAfterIt() {
    run((job, elections, context) -> {
      CompletableFuture<Void> run = startStubborn(job, () -> job.run(runs::incrementAndGet));
      AtomicBoolean stopped = new AtomicBoolean();

      elections.stop(() -> stopped.set(true));

      job.run(runs::incrementAndGet);
      assertThat(runs).hasValue(0);
      assertThat(stopped).isFalse();
      assertThat(leader()).isPresent();
      assertThat(elections.isLeader("eu-billing")).isTrue();

      mayReturn.complete(null);
      run.join();
      await().untilTrue(stopped);
      assertThat(runs).as("nested runs").hasValue(1);
      assertThat(leader()).isEmpty();
    });
  }

  @Test
  void destroy_jobOutlastedTheShutdownPhase_interruptsItBeforeResigning() {
    run((job, elections, context) -> {
      AtomicBoolean stillLed = new AtomicBoolean();
      var run = startInterruptible(job, j -> stillLed.set(leader().isPresent()));
      elections.stop(() -> {});

      elections.destroy();

      run.join();
      assertThat(stillLed).isTrue();
      assertThat(leader()).isEmpty();
    });
  }

  private static void setPhaseTimeout(ConfigurableApplicationContext context, Duration timeout) {
    context.getBean(DefaultLifecycleProcessor.class).setTimeoutPerShutdownPhase(timeout.toMillis());
  }

  @Test
  void shutdown_jobOutlastsOnePhase_isInterruptedBeforeTheSchedulerStopsAndKeepsTheLeadership() {
    run((job, elections, context) -> {
      setPhaseTimeout(context, Duration.ofMillis(10));
      AtomicBoolean interrupted = new AtomicBoolean();
      var run =
          startInterruptible(
              job,
              j -> {
                interrupted.set(true);
                mayReturn.join();
              });

      context.stop(); // runs the shutdown phases, but destroys no bean

      await().untilTrue(interrupted);
      assertThat(context.getBean(OverdueRunInterrupter.class).getPhase())
          .isGreaterThan(new ThreadPoolTaskScheduler().getPhase());
      assertThat(leader()).isPresent();
      mayReturn.complete(null);
      run.join();
      await().until(() -> leader().isEmpty());
    });
  }

  @Test
  void shutdown_jobReturnsWithinThePhase_isNotInterrupted() {
    run((job, elections, context) -> {
      setPhaseTimeout(context, Duration.ofDays(1));
      AtomicBoolean interrupted = new AtomicBoolean(true);
      var run = startStubborn(job, () -> interrupted.set(Thread.interrupted()));

      var stop = OwnThread.run(context::stop);
      await().until(() -> !elections.isRunning());
      mayReturn.complete(null);

      run.join();
      stop.join();
      assertThat(interrupted).isFalse();
    });
  }

  @Test
  void run_otherContextOnTheSameStoreLeads_isSkippedWithoutWaiting() {
    run((first, firstElections, firstContext) -> {
      await().until(() -> firstElections.isLeader("eu-billing"));
      run((second, secondElections, secondContext) -> {
        Thread due = new Thread(() -> second.run(runs::incrementAndGet));
        due.start();
        await().until(() -> !due.isAlive() || due.getState() == Thread.State.TIMED_WAITING);
        assertThat(due.isAlive()).isFalse();
        assertThat(runs).hasValue(0);
      });
    });
    run((job, elections, context) ->
        assertThat(leader().orElseThrow().value().utf8()).as("reused name").isEqualTo("local"));
  }

  @Test
  void close_calledByTheJob_doesNotWaitForItself() {
    run((job, elections, context) -> {
      job.run(() -> {
        elections.stop(runs::incrementAndGet);
        assertThat(runs).hasValue(1);
        context.close();
        assertThat(Thread.interrupted()).isFalse();
      });
      assertThat(runs).hasValue(1);
      assertThat(leader()).isEmpty();
    });
  }

  @Test
  void leadershipIsLost_interruptsTheJobButNotItsCaller() {
    run((job, elections, context) -> {
      var run = startInterruptible(job, j -> runs.incrementAndGet());

      depose();

      assertThat(run.join()).isFalse();
      assertThat(runs).hasValue(1);
    });
  }

  @Test
  void leadershipIsLostAndWonAgain_earlierRunGetsNoGuard() {
    run((job, elections, context) -> {
      AtomicBoolean leads = new AtomicBoolean(true);
      var run = startStubborn(job, () -> leads.set(elections.isLeader("eu-billing")));

      depose();
      clock.advance(Duration.ofSeconds(1));
      await().until(() -> elections.isLeader("eu-billing"));
      mayReturn.complete(null);

      run.join();
      assertThat(leads).isFalse();
    });
  }

  /** The key of this member's previous process, which was killed while it led. */
  private void leaveStaleLeader(String member) {
    var lease = store.leases().grant(Duration.ofSeconds(15)).id();
    part.kv().put("/coordination/election/eu-billing/1", member, o -> o.lease(lease));
  }

  private Thread startWaiting(Job job) {
    Thread due = new Thread(() -> job.run(runs::incrementAndGet));
    due.start();
    await().until(() -> !due.isAlive() || due.getState() == Thread.State.TIMED_WAITING);
    assertThat(due.isAlive()).isTrue();
    return due;
  }

  @Test
  void run_electionIsUndecided_waitsAndRunsWhenItIsWon() {
    leaveStaleLeader(store.cluster().self().name());
    run((job, elections, context) -> {
      Thread due = startWaiting(job);
      clock.advance(Duration.ofSeconds(16));
      due.join();
      assertThat(runs).hasValue(1);
    });
  }

  static class Rare {
    private final Runnable work;

    Rare(Runnable work) {
      this.work = work;
    }

    @Scheduled(fixedRate = 1_000_000_000)
    @OnLeader("eu-billing")
    public void run() {
      work.run();
    }
  }

  @Test
  void schedule_electionIsUndecided_leavesTheSchedulerFreeAndRunsWhenItIsWon() {
    leaveStaleLeader(store.cluster().self().name());
    application()
        .withPropertyValues("region=eu")
        .withBean(ScheduledAnnotationBeanPostProcessor.class)
        .withBean(ThreadPoolTaskScheduler.class)
        .withBean(Rare.class, () -> new Rare(runs::incrementAndGet))
        .run(context -> {
          assertThat(
                  context
                      .getBean(ThreadPoolTaskScheduler.class)
                      .submit(runs::get)
                      .get(10, TimeUnit.SECONDS))
              .isZero();

          clock.advance(Duration.ofSeconds(16));

          await().until(() -> runs.get() == 1);
        });
  }

  @Test
  void run_waitsForTheElection_endsOnInterruptAndOnStop() {
    leaveStaleLeader(store.cluster().self().name());
    run((job, elections, context) -> {
      Thread interrupted = startWaiting(job);
      interrupted.interrupt();
      interrupted.join();
      Thread stopped = startWaiting(job);
      elections.stop();
      stopped.join();
      assertThat(runs).hasValue(0);
    });
  }

  @ParameterizedTest
  @CsvSource({"local, PT0.01S", "other, P1D"})
  void run_electionStaysUndecidedOrAnotherInstanceLeads_isSkipped(String leader, Duration waitMax)
      throws Throwable {
    leaveStaleLeader(leader);
    JobRegistry registry =
        new JobRegistry(() ->
            new JobHost(JobSites.of(part), JobThreads.system(), ElectionEvents.NONE, waitMax));

    registry
        .of(JobScope.election("eu-billing"))
        .call(null, Duration.ZERO, run -> runs.incrementAndGet());

    assertThat(runs).hasValue(0);
  }

  @Test
  void onLeader_placeholderIsUnresolved_failsTheStart() {
    application()
        .run(c -> assertThat(c).getFailure().rootCause().hasMessageContaining("${region}-billing"));
  }

  @Test
  void join_storeIsFull_publishesTheRejection() {
    try {
      for (int i = 0; ; i++) {
        store.kv().put("fill" + i, "");
      }
    } catch (NoSpaceException e) {
      List<Object> events = new CopyOnWriteArrayList<>();
      new LeaderElections(store, events::add, List.of("billing")).start();

      assertThat(events)
          .singleElement()
          .isInstanceOfSatisfying(
              ElectionJoinRejected.class,
              event -> assertThat(event.cause()).isInstanceOf(NoSpaceException.class));
    }
  }
}
