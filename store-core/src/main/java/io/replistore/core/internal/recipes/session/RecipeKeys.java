package io.replistore.core.internal.recipes.session;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * A directory of keys, within that of a {@link RecipeKind}.
 *
 * @param directory the common prefix; its last byte is a slash
 */
public record RecipeKeys(Bytes directory) {
  public RecipeKeys inner(String name) {
    return new RecipeKeys(key(name + "/"));
  }

  /** The key in this directory that ends with {@code last}. */
  public Bytes key(String last) {
    return directory.concat(Bytes.utf8(last));
  }

  /** What follows this directory in {@code key}. */
  public String rest(Bytes key) {
    return key.slice(directory.length(), key.length()).utf8();
  }

  /** A key in this directory that is not currently in use. */
  public Bytes ticket(SessionLease lease) {
    return lease.tickets().take(number -> ticket(lease, number));
  }

  /** A key in this directory that is never used twice. */
  public Bytes uniqueTicket(SessionLease lease) {
    return lease.tickets().takePermanently(number -> ticket(lease, number));
  }

  private Bytes ticket(SessionLease lease, long number) {
    return key(lease.id() + "-" + Long.toHexString(number));
  }

  /** All keys in this directory. */
  public KeyRange all() {
    return KeyRange.prefix(directory);
  }

  /**
   * Allocates the numbered keys of one lease.
   *
   * <p>A recipe reuses a key after releasing it. A deleted key leaves a storage tombstone that
   * every scan of the queue must skip until it is compacted. With a new key each time, a lock that
   * is acquired and released thousands of times a minute would keep getting slower.
   */
  public static final class Tickets {
    /** The maximum number of reusable keys per recipe. */
    private static final int NUMBER_MAX = 64;

    private final Set<Bytes> taken = ConcurrentHashMap.newKeySet();
    private final AtomicLong last = new AtomicLong(NUMBER_MAX);

    /** The free key with the smallest number among those that {@code keyOf} creates. */
    Bytes take(LongFunction<Bytes> keyOf) {
      for (int number = 1; number <= NUMBER_MAX; number++) {
        Bytes key = keyOf.apply(number);
        if (taken.add(key)) {
          return key;
        }
      }
      return takePermanently(keyOf);
    }

    /** A key that is never used twice. */
    Bytes takePermanently(LongFunction<Bytes> keyOf) {
      return keyOf.apply(last.incrementAndGet());
    }

    /**
     * Makes {@code key} available for reuse.
     *
     * <p>Call this only when no request that creates or deletes the key can still take effect: each
     * has completed or is fenced by the {@link FenceKey}. Otherwise it could change the next user's
     * key.
     */
    public void release(Bytes key) {
      taken.remove(key);
    }
  }
}
