package io.replistore.raft.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.Log;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads the classes of the common requests while the first member of a JVM looks for its leader.
 * Otherwise the application's first requests load hundreds of classes, and later ones queue behind
 * them. The requests go to a temporary in-memory store without threads, so they reach no member and
 * count in no metric.
 */
final class RequestWarmUp {
  private static final Log log = Slf4jLog.of(RequestWarmUp.class);

  private static final AtomicBoolean HAS_RUN = new AtomicBoolean();
  private static final String KEY = "/warm-up";

  /** A range is cached by its second scan, and read from the cache by its third. */
  private static final int ROUNDS = 3;

  /** Long enough for a renewal of the lock's session. */
  private static final Duration ROUND = Duration.ofSeconds(5);

  private RequestWarmUp() {}

  static void runOnce() {
    try {
      if (!HAS_RUN.getAndSet(true)) {
        run();
      }
    } catch (RuntimeException e) {
      log.debug("cannot warm up; the first requests will be slower", e);
    }
  }

  private static void run() {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      for (int round = 0; round < ROUNDS; round++) {
        store.kv().put(KEY, "");
        store.kv().get(KEY);
        store.kv().range(KeyRange.prefix(KEY));
        store.coordination().lock("warm-up").lock(ROUND).close();
        clock.advance(ROUND);
      }
    }
  }
}
