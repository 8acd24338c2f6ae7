package io.replistore.core.internal.recipes.job.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Session;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.job.ownership.ElectionEvents;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.JobSite;
import io.replistore.core.internal.recipes.job.ownership.JobThreads;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.CountingTicker;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Daily jobs on a host that behaves like one with threads, but follows a manual clock. */
class RestingJobsTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final SessionSource sessions = ((SessionSource.Provider) store.coordination()).sessions();
  private final CountingTicker timers = new CountingTicker(sessions.context().ticker());
  private final Session session = store.coordination().openSession();
  private final JobHost host = newHost();
  private final JobStore records = new JobStore(host);
  private final AtomicInteger clockReads = new AtomicInteger();
  private final List<Instant> starts = new ArrayList<>();
  private boolean isFailing;
  private int failingRead = -1;
  private Duration clockSetBy = Duration.ZERO;

  /** As the clock of a Spring scheduler, it is not the store's. */
  private final InstantSource wallClock =
      () -> {
        if (clockReads.incrementAndGet() == failingRead) {
          throw new IllegalStateException("no time");
        }
        return host.now().plus(clockSetBy);
      };

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2000, 0", "50, 2"})
  void idleHour_takesOneTimerPerClockCheck(int jobs, int partitions) {
    for (int i = 0; i < jobs; i++) {
      start("job" + i, partitions);
    }
    clock.advance(Duration.ofMinutes(2));
    int timersBefore = timers.total();
    clockReads.set(0);

    clock.advance(Duration.ofHours(1));

    assertThat(timers.total() - timersBefore).isEqualTo(720);
    assertThat(clockReads).hasValue(720);
  }

  @Test
  void jobHasFailed_restsToo_andStartsARequestedRerun() {
    isFailing = true;
    start("job", 0);
    clock.advance(Duration.ofHours(25));
    isFailing = false;
    int timersBefore = timers.total();
    clockReads.set(0);

    clock.advance(Duration.ofHours(1));

    assertThat(timers.total() - timersBefore).isEqualTo(720);
    assertThat(clockReads).hasValue(720);

    String id = JobStore.idOf(JobScope.election("job"), "job");
    assertThat(store.coordination().admin().rerun(id, Instant.MIN, Instant.MAX)).isEqualTo(1);
    clock.advance(JobHost.CLOCK_CHECK);

    assertThat(starts).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {-3_600_000, -200, 0, 200, 3_600_000})
  void clockIsSet_theJobStartsOnTime(long millis) {
    start("job", 0);
    clock.advance(Duration.ofHours(12));

    clockSetBy = Duration.ofMillis(millis);
    clock.advance(Duration.ofHours(14));

    assertThat(starts).containsExactly(Instant.EPOCH.plus(Duration.ofDays(1)));
  }

  /** Each read from the step that follows a change of the clock up to the next rest. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void clockThrowsOnce_theJobStillStarts(int read) {
    start("job", 0);
    clock.advance(Duration.ofHours(12));

    clockSetBy = Duration.ofHours(1);
    failingRead = clockReads.get() + read;
    clock.advance(Duration.ofHours(14));

    assertThat(starts).hasSize(1);
  }

  @Test
  void clockIsSetPastTheDueTime_theJobStartsAtTheNextCheck() {
    start("job", 0);
    clock.advance(Duration.ofHours(12));

    clockSetBy = Duration.ofHours(13);
    clock.advance(JobHost.CLOCK_CHECK);

    assertThat(starts).hasSize(1);
  }

  @Test
  void holdIsLost_theJobDoesNotRun() {
    start("job", 0);
    clock.advance(Duration.ofHours(12));

    session.close();
    clock.advance(Duration.ofHours(13));

    assertThat(starts).isEmpty();
  }

  private JobHost newHost() {
    JobThreads inline = JobThreads.of(sessions.context());
    return new JobHost(
        JobSite.of(session, sessions),
        new JobThreads(timers, inline.loop(), inline.blocking(), /* isInline= */ false, () -> {}),
        ElectionEvents.NONE,
        Duration.ofHours(1));
  }

  private JobRunner start(String name, int partitions) {
    JobScope scope = partitions == 0 ? JobScope.election(name) : JobScope.group(name, partitions);
    JobRegistry registry = new JobRegistry(() -> host);
    Ownership ownership = registry.of(scope);
    JobSetup setup =
        new JobSetup(
            name,
            JobStore.idOf(scope, name),
            this::call,
            LoggingExecutor.inline(name, host),
            ownership,
            records,
            Duration.ZERO,
            /* isShared= */ false);
    Ticks daily = time -> time.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
    JobRunner runner = JobRunner.ticking(setup, daily, wallClock);
    runner.start();
    registry.start();
    ownership.join();
    return runner;
  }

  private boolean call(DueRun due) {
    try {
      return due.execute(
          Duration.ZERO,
          run -> {
            if (isFailing) {
              throw new IllegalStateException("planned");
            }
            starts.add(wallClock.instant());
          });
    } catch (IllegalStateException planned) {
      return false;
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }
}
