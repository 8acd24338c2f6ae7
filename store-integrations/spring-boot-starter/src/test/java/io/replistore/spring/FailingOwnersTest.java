package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/** Two application contexts on one in-memory store, and jobs on its manual clock. */
class FailingOwnersTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final List<String> runs = new CopyOnWriteArrayList<>();
  private final List<String> granted = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  private static ApplicationContextRunner on(ReplicatedStore shared) {
    return ReplistoreAutoConfigurationTest.MEMORY
        .withUserConfiguration(OnPartitionsTest.Scheduling.class)
        .withBean(ReplicatedStore.class, () -> shared, bean -> bean.setDestroyMethodName(""));
  }

  static class Hourly {
    private final Runnable work;
    private final Runnable onGranted;

    Hourly(Runnable work, Runnable onGranted) {
      this.work = work;
      this.onGranted = onGranted;
    }

    @Scheduled(cron = "0 0 * * * *", zone = "UTC")
    @OnLeader(value = "billing", catchUp = "6h")
    void settle() {
      work.run();
    }

    @EventListener
    void on(LeadershipGranted event) {
      onGranted.run();
    }
  }

  private ApplicationContextRunner instance(String name, boolean fails) {
    Runnable work =
        () -> {
          runs.add(
              name + ScheduledRun.dueTime().map(due -> due.getEpochSecond() / 3600).orElse(-1L));
          if (fails) {
            throw new IllegalStateException("no space left on device");
          }
        };
    return on(store)
        .withPropertyValues("replistore.job-clock=manual")
        .withBean(Hourly.class, () -> new Hourly(work, () -> granted.add(name)));
  }

  @Test
  void manualClock_runsTheJobAndTheOtherInstanceTakesOver() {
    instance("a", false)
        .run(a ->
            instance("b", false)
                .run(b -> {
                  clock.advance(Duration.ofHours(2));
                  a.getBean(Hourly.class).settle();
                  Election election = store.coordination().election("billing");
                  store
                      .coordination()
                      .admin()
                      .release(
                          LockKind.ELECTION, "billing", election.leader().orElseThrow().token());
                  clock.advance(Duration.ofHours(1));

                  assertThat(runs).containsExactly("a1", "a2", "a-1", "b3");
                }));
  }

  @Test
  void manualClock_storeHasNone_failsTheStart() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withPropertyValues("replistore.job-clock=manual")
        .run(context ->
            assertThat(context).getFailure().hasMessageContaining("replistore.job-clock"));
  }

  @Test
  void jobFailsOnOneInstance_moves() {
    instance("a", true)
        .run(a ->
            instance("b", false)
                .run(b -> {
                  clock.advance(Duration.ofHours(5));

                  assertThat(runs).containsExactly("a1", "a2", "a3", "b4", "b5");
                }));
  }

  static class Failing {
    @Scheduled(fixedDelay = 10_000)
    @OnLeader("billing")
    void run() {
      throw new IllegalStateException("the bank is down");
    }
  }

  @Test
  void jobFailsEverywhere_disturbsTheElectionForOneRound() {
    instance("a", false)
        .withBean(Failing.class)
        .run(a ->
            instance("b", false)
                .withBean(Failing.class)
                .run(b -> {
                  clock.advance(Duration.ofMinutes(14));

                  assertThat(granted).containsExactly("a", "b", "a");
                  assertThat(a.getBean(Jobs.class).problems())
                      .singleElement()
                      .asString()
                      .contains("the bank is down");
                }));
  }

  static class Consuming {
    @OnLeader("billing")
    void consume(Runnable work) {
      work.run();
    }
  }

  @Test
  void jobKeepsFailingDuringALongCall_theOtherJobsContinue() {
    instance("a", false)
        .withBean(Failing.class)
        .withBean(Consuming.class)
        .run(a ->
            instance("b", false)
                .run(b -> {
                  a.getBean(Consuming.class).consume(() -> clock.advance(Duration.ofHours(2)));
                  clock.advance(Duration.ofHours(1));

                  assertThat(runs).containsExactly("a1", "a2", "b3");
                }));
  }

  @Test
  void plainJobIsScheduledFirst_theApplicationKeepsItsName() {
    store.coordination().schedule("plain", Schedule.every(Duration.ofDays(1)), run -> {});
    instance("a", false)
        .run(a ->
            assertThat(
                    store.coordination().election("billing").leader().orElseThrow().value().utf8())
                .isEqualTo("local"));
  }

  @Test
  void grantedListenerThrows_keepsLeadingWithAWarning() {
    Runnable throwing =
        () -> {
          throw new IllegalStateException("the broker is not reachable");
        };
    on(store)
        .withBean(Hourly.class, () -> new Hourly(() -> {}, throwing))
        .run(context -> {
          await().until(() -> store.cluster().localHealth().reason().contains("the broker"));
          assertThat(context.getBean(LeaderElections.class).isLeader("billing")).isTrue();
        });
    assertThat(store.status().alarms()).isEmpty();
  }

  static class Stopping {
    final List<Boolean> couldWrite = new CopyOnWriteArrayList<>();
    private final ReplicatedStore store;
    private volatile Leadership leadership;

    Stopping(ReplicatedStore store) {
      this.store = store;
    }

    @EventListener
    void on(LeadershipGranted event) {
      leadership = event.leadership();
    }

    @EventListener
    void on(LeadershipRevoked event) {
      couldWrite.add(
          !leadership.isHeld()
              && store
                  .txn()
                  .when(leadership.guard())
                  .then(Op.put("last", ""))
                  .commit()
                  .succeeded());
    }
  }

  @Test
  void shutdown_keepsTheLeadershipUntilTheRevokedListenerHasReturned() {
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      Stopping work = new Stopping(threaded);
      on(threaded)
          .withPropertyValues("replistore.elections=billing")
          .withBean(Stopping.class, () -> work)
          .run(context -> await().until(() -> work.leadership != null));

      assertThat(work.couldWrite).containsExactly(true);
      assertThat(threaded.coordination().election("billing").leader()).isEmpty();
    }
  }
}
