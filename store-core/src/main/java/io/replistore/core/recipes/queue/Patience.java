package io.replistore.core.recipes.queue;

import java.time.Duration;

/**
 * How long a waiting thread is held back for the {@link Isolation} of one suspect.
 *
 * @param isWorker whether the thread is known to hold no other claim and to retry. The
 *     application's own threads may wait for each other, so they get an available item by the end
 *     of their call, and at once if they already hold one
 */
record Patience(Duration limit, boolean isWorker) {
  static final Patience OF_CONSUMER = new Patience(Duration.ofSeconds(10), false);
}
