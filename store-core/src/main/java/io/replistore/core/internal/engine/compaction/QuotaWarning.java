package io.replistore.core.internal.engine.compaction;

import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.function.Consumer;

/** Warns when a store approaches its quota. */
public final class QuotaWarning {

  private final Quota quota;
  private final boolean reclaimsHistory;
  private final LogThrottle throttle;
  private final Consumer<String> log;

  /** If the store {@code reclaimsHistory} near its quota, only current data can fill it. */
  public QuotaWarning(Quota quota, boolean reclaimsHistory, Ticker ticker, Consumer<String> log) {
    this.quota = quota;
    this.reclaimsHistory = reclaimsHistory;
    this.throttle = new LogThrottle(ticker::nanos, Duration.ofHours(1));
    this.log = log;
  }

  /** Warns if {@code size} is near the quota, at most once an hour. */
  public void check(StoreSize size) {
    long used = reclaimsHistory ? size.latestBytes() : size.liveBytes();
    if (!quota.isNear(used) || !throttle.isDue()) {
      return;
    }

    log.accept(
        "the store uses "
            + (long) (100.0 * used / quota.bytes())
            + " % of its quota and will reject writes when it is full; "
            + (reclaimsHistory ? "delete keys" : "compact the history, delete keys")
            + " or raise the quota on all members currentBytes="
            + size.latestBytes()
            + " historyBytes="
            + (size.liveBytes() - size.latestBytes())
            + " quotaBytes="
            + quota.bytes());
  }
}
