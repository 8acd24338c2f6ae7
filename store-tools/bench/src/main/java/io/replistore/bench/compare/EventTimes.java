package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;

/** When a watcher has seen each of the {@link PacedPuts}, by {@link System#nanoTime}. */
final class EventTimes {
  private static final long TIMEOUT_SECONDS = 30;

  private final BlockingQueue<Long> times = new LinkedBlockingQueue<>();

  EventTimes(Stage stage) throws Exception {
    stage.client().watchAlone(stage.listedKey(), () -> times.add(System.nanoTime()));
  }

  void clear() {
    times.clear();
  }

  long[] take(int count) throws InterruptedException, TimeoutException {
    long[] taken = new long[count];
    for (int i = 0; i < count; i++) {
      Long time = times.poll(TIMEOUT_SECONDS, SECONDS);
      if (time == null) {
        throw new TimeoutException("the watcher received " + i + " of " + count + " events");
      }
      taken[i] = time;
    }
    return taken;
  }
}
