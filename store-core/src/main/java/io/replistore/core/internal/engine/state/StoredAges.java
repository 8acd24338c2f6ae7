package io.replistore.core.internal.engine.state;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Persists a member's {@link RevisionAges}. The ages are saved on close. Once queried or loaded,
 * the ages are also saved at growing intervals, so that a process that keeps crashing early still
 * makes progress.
 */
final class StoredAges {

  private static final Duration INTERVAL_MIN = Duration.ofSeconds(1);
  private static final Duration INTERVAL_MAX = Duration.ofMinutes(10);

  /**
   * Each save flushes, which leaves a file of revisions that stays open until those revisions are
   * compacted.
   */
  private static final int INTERVAL_GROWTH = 8;

  private final MvccStore store;
  private final Ticker ticker;
  private final Executor executor;
  private final Duty duty;
  private final RevisionAges ages;
  private final AtomicBoolean isUsed = new AtomicBoolean();
  private volatile Ticker.@Nullable Timer next;
  private volatile boolean stopped;

  /** Loads the ages from {@code store}; {@code executor} may block on the disk. */
  StoredAges(MvccStore store, Ticker ticker, Executor executor, Duty duty) {
    this.duty = duty;
    this.store = store;
    this.ticker = ticker;
    this.executor = executor;
    this.ages = new RevisionAges(ticker, this::onUse);
    byte[] stored = store.read(ReadView::revisionAges);
    ages.merge(stored);
    ages.record(store.revision());
    if (stored.length > 0) {
      onUse();
    }
  }

  RevisionAges ages() {
    return ages;
  }

  private void onUse() {
    if (!isUsed.get() && isUsed.compareAndSet(false, true)) {
      schedule(INTERVAL_MIN);
    }
  }

  private void schedule(Duration interval) {
    next = ticker.schedule(interval, () -> onDue(interval));
  }

  private void onDue(Duration interval) {
    if (!stopped) {
      Duration longer = interval.multipliedBy(INTERVAL_GROWTH);
      schedule(longer.compareTo(INTERVAL_MAX) < 0 ? longer : INTERVAL_MAX);
      duty.onDue();
      boolean _ = Tasks.isTaken(executor, this::saveDurably);
    }
  }

  private void saveDurably() {
    if (stopped) {
      return;
    }
    try {
      save();
      // The open view keeps a snapshot from replacing the storage during the flush.
      try (var _ = store.read()) {
        store.flush();
      }
      duty.onSuccess();
    } catch (StoreException e) {
      duty.onFailure(e);
      store.onFailure(e);
    }
  }

  /** Writes the ages; the next flush makes them durable. */
  void save() {
    store.putRevisionAges(ages.export());
  }

  void stop() {
    stopped = true;
    Ticker.Timer timer = next;
    if (timer != null) {
      timer.cancel();
    }
  }
}
