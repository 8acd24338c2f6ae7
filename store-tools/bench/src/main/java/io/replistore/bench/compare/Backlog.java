package io.replistore.bench.compare;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Keeps a queue with background consumers short, so that the rate of adds is the rate of processed
 * items. Curator's consumers list the whole queue for each item, so a long one would be unfair.
 */
final class Backlog {
  private static final int ITEMS_PER_CONSUMER = 2;

  private final Semaphore slots;

  Backlog(int consumers) {
    slots = new Semaphore(ITEMS_PER_CONSUMER * consumers);
  }

  void beforeAdd() throws InterruptedException, TimeoutException {
    if (!slots.tryAcquire(30, TimeUnit.SECONDS)) {
      throw new TimeoutException("the consumers have stalled");
    }
  }

  void onProcessed() {
    slots.release();
  }
}
