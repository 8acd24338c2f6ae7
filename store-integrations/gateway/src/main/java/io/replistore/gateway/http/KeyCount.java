package io.replistore.gateway.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.RangeResult;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.translate.ReservedKeys;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The number of client keys, for metrics. The store usually derives a count from the previous one
 * and the changes since. When it had to scan many keys instead, the result is reused for so long
 * that counting takes at most 1 % of the time.
 */
public final class KeyCount {
  private static final Log log = Slf4jLog.of(KeyCount.class);
  private static final long FAST_NANOS = Duration.ofMillis(20).toNanos();
  private static final int PAUSE_FACTOR = 100;

  /** With fewer keys, a slow count is due to a busy machine. */
  private static final long MANY_KEYS = 1_000;

  private final ReplicatedStore store;
  private final LongSupplier nanos;

  @GuardedBy("this")
  private @Nullable RangeResult last;

  @GuardedBy("this")
  private long dueNanos;

  public KeyCount(ReplicatedStore store) {
    this(store, System::nanoTime);
  }

  KeyCount(ReplicatedStore store, LongSupplier nanos) {
    this.store = store;
    this.nanos = nanos;
  }

  /** The count for a store at {@code revision}; empty if the keys cannot be read. Blocks. */
  synchronized OptionalLong at(Revision revision) {
    long began = nanos.getAsLong();
    if (last != null && (last.header().revision().equals(revision) || began - dueNanos < 0)) {
      return OptionalLong.of(last.count());
    }
    try {
      last = store.kv().range(ReservedKeys.allOthers(), o -> o.serializable().countOnly());
    } catch (StoreException e) {
      log.debug("cannot count the keys", e);
      return OptionalLong.empty();
    }
    long took = nanos.getAsLong() - began;
    dueNanos = began + (took > FAST_NANOS && last.count() >= MANY_KEYS ? took * PAUSE_FACTOR : 0);
    return OptionalLong.of(last.count());
  }
}
