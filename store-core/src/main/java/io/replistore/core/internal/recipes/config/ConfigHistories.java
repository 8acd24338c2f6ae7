package io.replistore.core.internal.recipes.config;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.config.stored.Fingerprint;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the history recorders of an instance share: their order, the sweeps and the warnings. */
final class ConfigHistories {
  private static final Log log = Slf4jLog.of(ConfigHistories.class);

  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final int NAMESPACES_MAX = 10_000;

  private final RecipeContext context;
  private final LogThrottle warnings;
  private final LogThrottle lossWarnings;
  private final CoalescingTask sweeps;
  private final Map<RecipeStore, SessionSource> due = new ConcurrentHashMap<>();

  /** By namespace and prefix, oldest first. */
  @GuardedBy("this")
  private final Map<List<Bytes>, Set<HistoryRecorder>> open = new HashMap<>();

  @GuardedBy("this")
  private final Map<RecipeStore, Long> sweptNanos = new HashMap<>();

  @GuardedBy("this")
  private Ticker.@Nullable Timer timer;

  @GuardedBy("this")
  private boolean isDenialLogged;

  private ConfigHistories(RecipeContext context) {
    this.context = context;
    this.warnings = new LogThrottle(context.ticker()::nanos, INTERVAL);
    this.lossWarnings = new LogThrottle(context.ticker()::nanos, Duration.ofMinutes(1));
    this.sweeps = new CoalescingTask(context.listeners(), this::sweepDue);
  }

  static ConfigHistories of(SessionSource sessions) {
    return sessions
        .registry()
        .common(ConfigHistories.class, () -> new ConfigHistories(sessions.context()));
  }

  /** The recorder for a new view; empty if that cannot write a history. */
  Optional<HistoryRecorder> open(
      SessionSource sessions, Bytes prefix, ConfigOptions options, StoredValues local) {
    HistoryKeys keys = new HistoryKeys(prefix);
    if (keys.overlapValues() || isReadOnly(sessions)) {
      return Optional.empty();
    }
    // A full store still accepts deletes, which must be possible to undo.
    HistoryWriter writer =
        new HistoryWriter(
            sessions.store().withReserve().async(),
            keys,
            context.limits(),
            options.historyVersions(),
            new Fingerprint.Cache());
    HistoryRecorder recorder = new HistoryRecorder(writer, local, sessions, this);
    synchronized (this) {
      open.computeIfAbsent(idOf(recorder), id -> new LinkedHashSet<>()).add(recorder);
      updateTimer();
    }
    return Optional.of(recorder);
  }

  private static List<Bytes> idOf(HistoryRecorder recorder) {
    return List.of(recorder.sessions().store().prefix(), recorder.prefix());
  }

  /** True for at most one recorder of a configuration in the cluster, except during a failover. */
  boolean isFirstOnLeader(HistoryRecorder recorder) {
    Cluster cluster = recorder.sessions().store().cluster();
    return isFirst(recorder) && cluster.leader().equals(Optional.of(cluster.self()));
  }

  private synchronized boolean isFirst(HistoryRecorder recorder) {
    Set<HistoryRecorder> peers = open.get(idOf(recorder));
    return peers != null && peers.iterator().next() == recorder;
  }

  private static boolean isReadOnly(SessionSource sessions) {
    try {
      sessions.checkPermitted("config");
      return false;
    } catch (NotPermittedException e) {
      return true;
    }
  }

  void close(HistoryRecorder recorder) {
    recorder.close();
    synchronized (this) {
      open.computeIfPresent(
          idOf(recorder), (id, peers) -> peers.remove(recorder) && peers.isEmpty() ? null : peers);
      updateTimer();
    }
  }

  private synchronized void updateTimer() {
    if (timer == null && !open.isEmpty()) {
      timer = context.ticker().schedule(INTERVAL, this::onTimer);
    } else if (timer != null && open.isEmpty()) {
      timer.cancel();
      timer = null;
    }
  }

  private void onTimer() {
    List<HistoryRecorder> recorders;
    synchronized (this) {
      recorders = open.values().stream().flatMap(Set::stream).toList();
      if (timer != null) {
        timer.cancel(); // a view may have replaced the one that has fired
        timer = null;
      }
      updateTimer();
    }
    recorders.forEach(recorder -> requestSweep(recorder.sessions()));
  }

  /** Changes also request sweeps, because views may be too short-lived for the timer. */
  void requestSweep(SessionSource sessions) {
    synchronized (this) {
      long now = context.ticker().nanos();
      Long swept = sweptNanos.get(sessions.store());
      if ((swept != null && now - swept < INTERVAL.toNanos()) || due.size() >= NAMESPACES_MAX) {
        return;
      }
      if (sweptNanos.size() == NAMESPACES_MAX) {
        sweptNanos.clear();
      }
      sweptNanos.put(sessions.store(), now);
    }
    due.put(sessions.store(), sessions);
    sweeps.signal();
  }

  private void sweepDue() {
    due.forEach((store, sessions) -> {
      due.remove(store);
      new HistorySweeper(new AdminScope(sessions, AdminOptions.DEFAULT)).sweep();
    });
  }

  synchronized void onNotKept(HistoryKeys keys, StoreException failure) {
    if (!RequestFailures.isFinal(failure) && lossWarnings.isDue()) {
      log.warn(
          "cannot save the last valid configuration, so it may not survive a compaction and a"
              + " restart; fix the rejected values prefix={} history={} reason={}",
          keys.prefix(),
          keys.quotedDirectory(),
          RejectionText.of(StoreException.describe(failure)));
    }
  }

  synchronized void onNotRecorded(HistoryKeys keys, StoreException failure) {
    Bytes prefix = keys.prefix();
    if (failure instanceof NotPermittedException) {
      // Roles need not include the history, so this is no fault.
      if (!isDenialLogged) {
        isDenialLogged = true;
        log.info(
            "this client may not record configuration changes prefix={} grant={}",
            prefix,
            keys.quotedDirectory());
      }
    } else if (!RequestFailures.isFinal(failure)
        && !RequestFailures.isUnreached(failure)
        && warnings.isDue()) {
      log.warn(
          "cannot record a configuration change, so it cannot be reverted unless another instance records it prefix={} reason={}",
          prefix,
          RejectionText.of(StoreException.describe(failure)));
    }
  }
}
