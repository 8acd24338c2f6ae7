package io.replistore.core.recipes.config;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.recipes.admin.AdminScope;
import io.replistore.core.recipes.request.RecipeStore;
import io.replistore.core.recipes.session.RecipeContext;
import io.replistore.core.recipes.session.SessionSource;
import io.replistore.core.threads.CoalescingTask;
import io.replistore.core.time.LogThrottle;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the history recorders of an instance share: the schedule of the sweeps, and the warning. */
final class ConfigHistories {
  private static final Logger log = LoggerFactory.getLogger(ConfigHistories.class);

  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final int NAMESPACES_MAX = 10_000;

  private final RecipeContext context;
  private final LogThrottle warnings;
  private final CoalescingTask sweeps;
  private final Map<RecipeStore, SessionSource> due = new ConcurrentHashMap<>();
  private final Map<HistoryRecorder, SessionSource> open = new ConcurrentHashMap<>();

  @GuardedBy("this")
  private final Map<RecipeStore, Long> sweptNanos = new HashMap<>();

  @GuardedBy("this")
  private Ticker.@Nullable Timer timer;

  @GuardedBy("this")
  private boolean isDenialLogged;

  private ConfigHistories(RecipeContext context) {
    this.context = context;
    this.warnings = new LogThrottle(context.ticker()::nanos, INTERVAL);
    this.sweeps = new CoalescingTask(context.listeners(), this::sweepDue);
  }

  static ConfigHistories of(SessionSource sessions) {
    return sessions
        .registry()
        .common(ConfigHistories.class, () -> new ConfigHistories(sessions.context()));
  }

  /** The recorder for a new view; empty if that cannot write a history. */
  Optional<HistoryRecorder> open(SessionSource sessions, Bytes prefix, StoredValues local) {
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
            new Fingerprint.Cache());
    // Changes also start sweeps, because views may be too short-lived for the timer.
    HistoryRecorder recorder =
        new HistoryRecorder(
            writer, local, context, () -> requestSweep(sessions), failure -> warn(prefix, failure));
    open.put(recorder, sessions);
    updateTimer();
    return Optional.of(recorder);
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
    open.remove(recorder);
    updateTimer();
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
    open.values().forEach(this::requestSweep);
    synchronized (this) {
      if (timer != null) {
        timer.cancel(); // a view may have replaced the one that has fired
        timer = null;
      }
      updateTimer();
    }
  }

  private void requestSweep(SessionSource sessions) {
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
    due.forEach(
        (store, sessions) -> {
          due.remove(store);
          new HistorySweeper(new AdminScope(sessions, AdminOptions.DEFAULT)).sweep();
        });
  }

  private synchronized void warn(Bytes prefix, StoreException failure) {
    if (failure instanceof NotPermittedException) {
      // Roles need not include the history, so this is no fault.
      if (!isDenialLogged) {
        isDenialLogged = true;
        log.info(
            "this client may not record configuration changes prefix={} grant={}",
            prefix,
            new HistoryKeys(prefix).quotedDirectory());
      }
    } else if (warnings.isDue()) {
      log.warn(
          "cannot record a configuration change, so it cannot be reverted unless another instance records it prefix={} reason={}",
          prefix,
          RejectionText.of(StoreException.describe(failure)));
    }
  }
}
