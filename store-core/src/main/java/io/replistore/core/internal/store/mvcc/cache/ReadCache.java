package io.replistore.core.internal.store.mvcc.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded cache of the newest versions of frequently read keys. Readers add entries; the
 * apply thread keeps them current.
 *
 * <p><b>Invariant.</b> An entry is never older than the newest published version of its key,
 * because the apply thread updates the cache <em>before</em> publishing a revision. An entry may
 * therefore be newer than a reader's revision R. The reader may use an entry whose modRevision is
 * at most R, and must ignore any other.
 *
 * <p><b>Filling the cache.</b> A reader at R could insert a stale version if the key changed after
 * the read. To prevent such an insert, keys are divided into stripes. Each change first marks its
 * key's stripe with its revision, and a reader inserts only if the mark is not above R. Most
 * changed keys are not cached; such a change costs only one lookup, unless a reader is filling the
 * same stripe at that moment.
 */
public final class ReadCache {
  private static final Log log = Slf4jLog.of(ReadCache.class);
  private static final int STRIPES = 4096;
  private final long bytesMax;

  /** Null until the first fill, so that a member without readers never loads Caffeine. */
  private volatile @Nullable Cache<Bytes, KeyValue> created;

  /** Set if Caffeine cannot create the cache, which then stays empty. */
  private volatile boolean isUnavailable;

  /** For each stripe, the revision of its last change. */
  private final AtomicLongArray lastChange = new AtomicLongArray(STRIPES);

  /** For each stripe, how many readers are adding an entry. */
  private final AtomicIntegerArray filling = new AtomicIntegerArray(STRIPES);

  public ReadCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  private @Nullable Cache<Bytes, KeyValue> entries() {
    Cache<Bytes, KeyValue> entries = created;
    return entries != null || isUnavailable ? entries : create();
  }

  private synchronized @Nullable Cache<Bytes, KeyValue> create() {
    if (created != null || isUnavailable) {
      return created;
    }
    try {
      created =
          Caffeine.newBuilder()
              .maximumWeight(bytesMax)
              .weigher(ReadCache::weigh)
              .executor(Runnable::run)
              .build();
    } catch (IllegalStateException e) {
      // Caffeine loads its implementations by name, so jar minimizers remove them.
      isUnavailable = true;
      log.warn(
          "the read cache is off because Caffeine cannot load its classes, so reads are slower; if"
              + " the jar is minimized, keep all of com.github.ben-manes.caffeine:caffeine reason={}",
          StoreException.describe(e));
    }
    return created;
  }

  private static int weigh(Bytes key, KeyValue newest) {
    return MemoryBudget.ENTRY_OVERHEAD_BYTES + key.length() + newest.value().length();
  }

  /**
   * The newest version of {@code key}, if that version is cached and not newer than {@code
   * revision}; otherwise null.
   */
  public @Nullable KeyValue get(Bytes key, long revision) {
    KeyValue newest = created == null ? null : created.getIfPresent(key);
    return newest != null && newest.modRevision().value() <= revision ? newest : null;
  }

  /**
   * The cached newest version of {@code key}, or null. For the apply thread, whose lookups must not
   * count toward the key's access frequency.
   */
  public @Nullable KeyValue peek(Bytes key) {
    return created == null ? null : created.policy().getIfPresentQuietly(key);
  }

  /** Adds a version that a reader has found to be the newest at {@code revision}. */
  public void fill(KeyValue read, long revision) {
    Cache<Bytes, KeyValue> entries = entries();
    if (entries == null) {
      return;
    }
    int stripe = stripe(read.key());
    filling.incrementAndGet(stripe);
    try {
      // Check the mark under the lock of the entry, because a change first marks and then updates.
      entries
          .asMap()
          .compute(
              read.key(),
              (key, present) ->
                  present == null && lastChange.get(stripe) <= revision ? read : present);
    } finally {
      filling.decrementAndGet(stripe);
    }
  }

  /** Updates the cache with a version that is about to be published. */
  public void update(Bytes key, IndexEntry entry) {
    int stripe = stripe(key);
    lastChange.set(stripe, entry.mod());
    if (filling.get(stripe) > 0 || peek(key) != null) {
      Bytes value = entry.value();
      if (value == null) {
        throw new IllegalStateException("a pending version has no value");
      }
      Objects.requireNonNull(created).put(key, entry.toKeyValue(key, value));
    }
  }

  /** Removes a key whose deletion at {@code revision} will be the next that is published. */
  public void remove(Bytes key, long revision) {
    lastChange.set(stripe(key), revision);
    if (created != null) {
      created.asMap().remove(key);
    }
  }

  /** Removes all keys, because {@code revision} is about to be published with other content. */
  public void clear(long revision) {
    markAll(revision);
    if (created != null) {
      created.invalidateAll();
    }
  }

  private void markAll(long revision) {
    for (int i = 0; i < STRIPES; i++) {
      lastChange.set(i, revision);
      // A reader that saw the old mark may still insert an entry that the invalidation would miss.
      while (filling.get(i) > 0) {
        Thread.onSpinWait();
      }
    }
  }

  private static int stripe(Bytes key) {
    int hash = key.hashCode();
    return (hash ^ (hash >>> 16)) & (STRIPES - 1);
  }
}
