package io.replistore.core.internal.recipes.job.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ManyJobsTest {
  /** The number that the manual states. */
  private static final int JOBS = 2_000;

  private static final Schedule AT_ONCE = Schedule.every(Duration.ofDays(1));

  @Test
  @Timeout(120)
  void dueTogether_eachRunsUnderItsOwnNameAndClassLoader() throws InterruptedException {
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
