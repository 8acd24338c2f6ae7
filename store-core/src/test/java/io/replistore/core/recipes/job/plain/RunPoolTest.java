package io.replistore.core.recipes.job.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.core.InMemoryStore;
import io.replistore.core.recipes.job.ownership.Hosts;
import io.replistore.core.recipes.job.ownership.JobHost;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RunPoolTest {
  /** The number that the manual states. */
  private static final int JOBS = 2_000;

  private static final Schedule AT_ONCE = Schedule.every(Duration.ofDays(1));

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final JobHost host = Hosts.on(store);
  private final Executor pool = new RunPool(host).as("run");

  @AfterEach
  void close() {
    host.close().join();
    store.close();
  }

  @Test
  void shortRuns_shareFewThreads() throws InterruptedException {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    CountDownLatch ended = new CountDownLatch(JOBS);
    for (int i = 0; i < JOBS; i++) {
      pool.execute(
          () -> {
            threads.add(Thread.currentThread());
            ended.countDown();
          });
    }

    ended.await();

    assertThat(threads).hasSizeLessThanOrEqualTo(RunPool.THREADS_MIN);
  }

  /** More than the store's elastic pools would replace. */
  @Test
  void runsWaitForEachOther_allHaveStartedAfterASecond() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(300);
    for (int i = 0; i < 300; i++) {
      pool.execute(
          () -> {
            started.countDown();
            try {
              started.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    }

    clock.advance(Duration.ofSeconds(1));

    started.await();
  }

  @Test
  void manyJobs_eachRunsUnderItsOwnNameAndClassLoader() throws InterruptedException {
    Map<String, ClassLoader> expected = new ConcurrentHashMap<>();
    Map<String, ClassLoader> seen = new ConcurrentHashMap<>();
    CountDownLatch ended = new CountDownLatch(JOBS);
    JobHandler handler =
        run -> {
          Thread thread = Thread.currentThread();
          seen.put(thread.getName(), thread.getContextClassLoader());
          ended.countDown();
        };
    ClassLoader original = Thread.currentThread().getContextClassLoader();
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      for (int i = 0; i < JOBS; i++) {
        ClassLoader loader = new ClassLoader(original) {};
        expected.put("replistore-job-j" + i + "-1", loader);
        Thread.currentThread().setContextClassLoader(loader);
        threaded.coordination().schedule("j" + i, AT_ONCE, handler);
      }
      ended.await();
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }

    assertThat(seen).isEqualTo(expected);
  }
}
