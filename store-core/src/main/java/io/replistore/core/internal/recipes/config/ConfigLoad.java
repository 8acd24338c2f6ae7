package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.internal.LocalData;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The wait of a read for a configuration's content. A client gives up after the request timeout. A
 * member does not: an exception in {@code main} would end a process that a recovery needs.
 */
final class ConfigLoad {
  private static final Log log = Slf4jLog.of(ConfigLoad.class);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

  private final Bytes prefix;
  private final FirstLoad load;
  private final Deadline leaderWait;
  private final Deadline timeout;
  private final LogThrottle warnings = new LogThrottle(System::nanoTime, LOG_INTERVAL);

  /** The configuration is being opened. */
  ConfigLoad(Bytes prefix, FirstLoad load) {
    this.prefix = prefix;
    this.load = load;
    boolean isAlone = load.localData() == LocalData.PRESENT && !load.hasLeader();
    leaderWait = load.after(isAlone ? Duration.ZERO : load.leaderWait());
    timeout = load.after(load.timeout());
  }

  /**
   * Returns once the content {@code isKnown}. That must hold or throw once it is {@code listed}.
   */
  void await(CompletableFuture<?> listed, BooleanSupplier isKnown) {
    FirstLoad.await(listed, leaderWait);
    while (!isKnown.getAsBoolean()) {
      if (Thread.currentThread().isInterrupted()
          || load.isInline()
          || (timeout.isOver() && (load.isRemote() || isExiting()))) {
        throw load.notLoaded(ConfigUpdater.subject(prefix), null);
      }
      if (timeout.isOver() && warnings.isDue()) {
        LocalHealth health = load.cluster().get().localHealth();
        log.warn(
            "a configuration waits until this member has the cluster's data; restore the quorum, or add the member prefix={} state={} reason={}",
            prefix,
            health.state(),
            health.reason());
      }
      FirstLoad.await(listed, load.isRemote() ? timeout : load.after(CHECK_INTERVAL));
    }
  }

  /** A shutdown hook may wait for the reading thread, as Spring's does for its start. */
  private static boolean isExiting() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException _) {
      return true;
    }
  }
}
