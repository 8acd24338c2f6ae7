package io.replistore.raft.internal.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.disk.KeptData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports {@link KeptData} in the log and in health, until an operator has removed it. */
public final class KeptDataAlarm implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(KeptDataAlarm.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private static final String REMEDY =
      "read it with `replistore backup`, compare that with `replistore diff`, and then remove it."
          + " If it contains rescued.backup, use that file as the backup, and restore it if no"
          + " other member has the data";

  private final RaftStoreConfig config;
  private final Ticker ticker;
  private final Executor executor;
  private volatile List<KeptData.Entry> entries = List.of();
  private volatile boolean isClosed;

  @GuardedBy("this")
  private boolean isPolling;

  public KeptDataAlarm(RaftStoreConfig config, LocalState state) {
    this.config = config;
    ticker = state.ticker();
    executor = state.threads().background();
  }

  /** Lists the directory now, and then periodically until it is empty. Blocks. */
  public synchronized void refresh() {
    try {
      List<KeptData.Entry> found = new KeptData(config.dataDirectory()).list();
      found.stream().filter(entry -> !entries.contains(entry)).forEach(this::report);
      entries = found;
    } catch (IOException e) {
      log.warn("cannot list the data that was set aside store={}", config.clusterName(), e);
    }
    if (!entries.isEmpty() && !isPolling) {
      isPolling = true;
      ticker.schedule(
          POLL_INTERVAL, () -> Tasks.executeOrRetry(executor, ticker, this::poll, () -> {}));
    }
  }

  private synchronized void poll() {
    isPolling = false;
    if (!isClosed) {
      refresh();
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

  @Override
  public void close() {
    isClosed = true;
  }
}
