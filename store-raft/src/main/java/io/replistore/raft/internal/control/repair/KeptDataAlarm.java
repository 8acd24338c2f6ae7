package io.replistore.raft.internal.control.repair;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.disk.KeptData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Reports {@link KeptData} in the log and in health, until an operator has removed it. */
public final class KeptDataAlarm {
  private static final Log log = Slf4jLog.of(KeptDataAlarm.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private static final String REMEDY =
      "read it with `replistore backup`, compare that with `replistore diff`, and then remove it."
          + " If it contains rescued.backup, use that file as the backup, and restore it if no"
          + " other member has the data";

  private final RaftStoreConfig config;
  private final Ticker ticker;
  private final Executor executor;
  private volatile List<KeptData.Entry> entries = List.of();

  // Only used by the control loop.
  private Future<?> listing = CompletableFuture.completedFuture(null);
  private long listedNanos;

  public KeptDataAlarm(RaftStoreConfig config, LocalState state) {
    this.config = config;
    ticker = state.ticker();
    listedNanos = ticker.nanos();
    executor = state.threads().background();
  }

  /** Lists the directory. Blocks. */
  public synchronized void refresh() {
    try {
      List<KeptData.Entry> found = new KeptData(config.dataDirectory()).list();
      found.stream().filter(entry -> !entries.contains(entry)).forEach(this::report);
      entries = found;
    } catch (IOException e) {
      log.warn("cannot list the data that was set aside store={}", config.clusterName(), e);
    }
  }

  /** A step of the control loop, which lists the directory in the background until it is empty. */
  public void onRound() {
    if (!entries.isEmpty()
        && listing.isDone()
        && ticker.nanos() - listedNanos >= POLL_INTERVAL.toNanos()) {
      listedNanos = ticker.nanos();
      listing = CompletableFuture.runAsync(this::refresh, executor);
    }
  }

  private void report(KeptData.Entry entry) {
    log.warn(
        "data that was set aside may hold writes that the cluster lacks: {} store={} member={} path={} revision={}",
        REMEDY,
        config.clusterName(),
        config.self(),
        entry.path(),
        entry.revision());
  }

  /** The text of the alarm; empty if it is not raised. */
  public Optional<String> alarm() {
    return entries.isEmpty() ? Optional.empty() : Optional.of(describe());
  }

  private String describe() {
    return entries.stream()
        .map(entry -> entry.path() + " (revision " + entry.revision() + ")")
        .collect(
            Collectors.joining(
                ", ",
                "data that was set aside may hold writes that the cluster lacks: ",
                "; " + REMEDY));
  }
}
