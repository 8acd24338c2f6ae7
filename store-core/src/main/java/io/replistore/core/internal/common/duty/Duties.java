package io.replistore.core.internal.common.duty;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.CoalescingTask;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Each {@link Duty} of one member or client. Has no timer, and replicates nothing. Thread-safe. */
public final class Duties {
  private final Map<DutyKind, Duty> all = new EnumMap<>(DutyKind.class);
  private final String owner;
  private final Consumer<String> storage;
  private final Log log;
  private final LogThrottle failures;
  private final CoalescingTask saving;

  /** Duties that start afresh in each process. */
  public Duties(String owner, Ticker ticker) {
    this(owner, ticker, "", _ -> {}, Runnable::run);
  }

  /**
   * Continues from the text that an earlier process has {@code saved}.
   *
   * @param storage saves the text, or throws {@link StorageException}
   * @param executor may block on the disk
   */
  public Duties(
      String owner, Ticker ticker, String saved, Consumer<String> storage, Executor executor) {
    this(owner, ticker, saved, storage, executor, Slf4jLog.of(Duties.class));
  }

  Duties(
      String owner,
      Ticker ticker,
      String saved,
      Consumer<String> storage,
      Executor executor,
      Log log) {
    this.owner = owner;
    this.storage = storage;
    this.log = log;
    failures = new LogThrottle(ticker::nanos, Duration.ofHours(1));
    saving = new CoalescingTask(executor, this::save);
    for (DutyKind kind : DutyKind.values()) {
      Duty duty = new Duty(kind, owner, ticker, log, saving::signal);
      duty.restore(saved);
      all.put(kind, duty);
    }
  }

  public Duty get(DutyKind kind) {
    return Objects.requireNonNull(all.get(kind));
  }

  /** The alarms of the overdue duties, with their texts. */
  public Map<Alarm, String> alarms() {
    Map<Alarm, String> alarms = new EnumMap<>(Alarm.class);
    for (DutyKind kind : all.keySet()) {
      Optional<String> warning = get(kind).warning();
      if (warning.isPresent()) {
        kind.alarm().ifPresent(alarm -> alarms.merge(alarm, warning.get(), (a, b) -> a + "; " + b));
      }
    }
    return alarms;
  }

  /** Blocks on the disk. A failure is only logged, because no data depends on this state. */
  public synchronized void save() {
    try {
      storage.accept(all.values().stream().map(Duty::export).collect(Collectors.joining()));
    } catch (StorageException e) {
      if (failures.isDue()) {
        log.warn(
            "cannot save the state of duties; a restart delays their alarms member={}", owner, e);
      }
    }
  }
}
