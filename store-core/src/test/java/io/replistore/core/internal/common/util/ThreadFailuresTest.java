package io.replistore.core.internal.common.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

class ThreadFailuresTest {
  private final OutOfMemoryError error = new OutOfMemoryError("on purpose");
  private final ThreadFailures failures = new ThreadFailures();
  private final List<Throwable> stops = new ArrayList<>();

  @Test
  void report_noMemoryToStop_retriesAndStopsOnce() {
    failures.stopBy(cause -> {
      stops.add(cause);
      if (stops.size() == 1) {
        throw new OutOfMemoryError("again");
      }
    });

    failures.report(error);
    failures.report(new AssertionError("later"));

    assertThat(stops).containsExactly(error, error);
    assertThat(failures.first()).isSameAs(error);
  }

  @Test
  void report_whileOpening_stopsOnceThatIsPossible() {
    failures.report(error);
    failures.stopBy(stops::add);

    assertThat(stops).hasSize(1);
  }

  @Test
  void report_whileClosing_isIgnored() {
    failures.stopBy(stops::add);
    failures.close();
    failures.report(error);

    assertThat(stops).isEmpty();
    assertThat(failures.first()).isNull();
  }

  @Test
  void factory_createdOnThreadOfStore_belongsToThatStore() throws InterruptedException {
    ThreadFactory outer = failures.whileOpening(() -> DaemonThreadFactory.named("outer"));
    List<ThreadFactory> inner = new ArrayList<>();
    run(outer, () -> inner.add(DaemonThreadFactory.named("inner")));

    run(DaemonThreadFactory.named("unrelated"), this::fail);
    assertThat(failures.first()).isNull();
    run(inner.get(0), this::fail);
    assertThat(failures.first()).isSameAs(error);
  }

  private void fail() {
    throw error;
  }

  private static void run(ThreadFactory factory, Runnable work) throws InterruptedException {
    Thread thread = factory.newThread(work);
    thread.setUncaughtExceptionHandler((ended, cause) -> {});
    thread.start();
    thread.join();
  }
}
