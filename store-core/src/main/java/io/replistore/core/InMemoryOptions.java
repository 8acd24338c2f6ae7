package io.replistore.core;

import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.internal.Timeouts;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of an in-memory store.
 *
 * <pre>{@code
 * InMemoryStore.create(o -> o.ticker(new ManualTicker()));
 * }</pre>
 *
 * @param ticker the clock of the store; empty for the system clock
 * @param limits the limits of the store
 * @param autoCompaction the retention policy for automatic compaction
 * @param memoryBytes the memory budget; empty for the default
 * @param sessionTtl the TTL of the default session, and of sessions that set none
 * @param sessionSafetyMargin the safety margin of the default session, and of sessions that set
 *     none; empty for a fifth of each session's TTL
 */
public record InMemoryOptions(
    Optional<Ticker> ticker,
    StoreLimits limits,
    AutoCompaction autoCompaction,
    OptionalLong memoryBytes,
    Duration sessionTtl,
    Optional<Duration> sessionSafetyMargin) {
  /** Checks that no component is null. */
  public InMemoryOptions {
    Objects.requireNonNull(ticker, "ticker");
    Objects.requireNonNull(limits, "limits");
    Objects.requireNonNull(autoCompaction, "autoCompaction");
    Objects.requireNonNull(memoryBytes, "memoryBytes");
    Objects.requireNonNull(sessionTtl, "sessionTtl");
    Objects.requireNonNull(sessionSafetyMargin, "sessionSafetyMargin");
  }

  /**
   * The system clock, {@link AutoCompaction#nearQuota()}, and the default limits, except that
   * leases can be as short as 1 ms.
   */
  public static final InMemoryOptions DEFAULT =
      new InMemoryOptions(
          Optional.empty(),
          StoreLimits.builder().leaseTtlMin(Duration.ofMillis(1)).build(),
          AutoCompaction.nearQuota(),
          OptionalLong.empty(),
          SessionOptions.DEFAULT.ttl(),
          Optional.empty());

  /**
   * Sets the clock, usually to a {@link io.replistore.core.time.ManualTicker}. The store then has
   * no threads of its own: listeners run on the thread that writes or advances the clock, before
   * that call returns. Closing the store does not close the ticker.
   */
  public InMemoryOptions ticker(Ticker changed) {
    return new InMemoryOptions(
        Optional.of(changed), limits, autoCompaction, memoryBytes, sessionTtl, sessionSafetyMargin);
  }

  /**
   * Sets the limits of the store. The limit on pending writes has no effect, because writes are
   * never queued in this store.
   */
  public InMemoryOptions limits(StoreLimits changed) {
    return new InMemoryOptions(
        ticker, changed, autoCompaction, memoryBytes, sessionTtl, sessionSafetyMargin);
  }

  /** Sets the compaction rule. With a manual clock, scheduled compactions run when it is moved. */
  public InMemoryOptions autoCompaction(AutoCompaction changed) {
    return new InMemoryOptions(
        ticker, limits, changed, memoryBytes, sessionTtl, sessionSafetyMargin);
  }

  /**
   * Sets the budget from which the limits for caches, responses and watch events derive. The data
   * itself is not counted. At least 48 MiB; by default, and at most, 3/4 of the heap.
   */
  public InMemoryOptions memoryBytes(long bytes) {
    return new InMemoryOptions(
        ticker, limits, autoCompaction, OptionalLong.of(bytes), sessionTtl, sessionSafetyMargin);
  }

  /**
   * Sets the TTL of the default session, and of sessions and registrations that set none. It must
   * be within the limits for a lease TTL; the default is 15 s.
   */
  public InMemoryOptions sessionTtl(Duration ttl) {
    return new InMemoryOptions(
        ticker, limits, autoCompaction, memoryBytes, ttl, sessionSafetyMargin);
  }

  /**
   * Sets the {@linkplain SessionOptions#safetyMargin(Duration) safety margin} of the default
   * session, and of sessions that set none: how long before its lease can expire a holder gives up.
   * At most half of the session TTL; the default is a fifth of each session's TTL.
   */
  public InMemoryOptions sessionSafetyMargin(Duration margin) {
    return new InMemoryOptions(
        ticker, limits, autoCompaction, memoryBytes, sessionTtl, Optional.of(margin));
  }

  StoreSettings settings() {
    return new StoreSettings(
        limits,
        Timeouts.REQUEST_DEFAULT,
        sessionTtl,
        sessionSafetyMargin,
        MemoryBudget.onHeap(memoryBytes));
  }
}
