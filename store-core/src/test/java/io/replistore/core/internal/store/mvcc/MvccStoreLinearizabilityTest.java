package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.Linearizability;
import io.replistore.core.NeedsLincheck;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.HashMap;
import java.util.Map;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Test;

/**
 * A read from the cache or the storage returns the last committed value: the cache, the views and
 * the in-memory storage's snapshots together behave as one atomic map.
 */
@Param(name = "key", gen = IntGen.class, conf = "0:1")
@NeedsLincheck
public class MvccStoreLinearizabilityTest {
  private final MvccStore store =
      new MvccStore(new InMemoryStorage(), new NoCommitListener(), 1 << 16);
  private long index;

  /** There is only one writer thread. */
  @Operation(nonParallelGroup = "writer")
  public void put(@Param(name = "key") int key, int value) {
    change(key, Bytes.utf8("" + value));
  }

  @Operation(nonParallelGroup = "writer")
  public void delete(@Param(name = "key") int key) {
    change(key, null);
  }

  private void change(int number, Bytes value) {
    Bytes key = key(number);
    try (MvccWriter writer = store.newWriter()) {
      IndexEntry previous = writer.latest(key);
      if (value != null) {
        writer.put(key, value, LeaseId.NONE, previous);
      } else if (previous != null) {
        writer.delete(key, previous);
      }
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  /** Reads as the engine does: from the cache if possible, otherwise from the newest view. */
  @Operation
  public String get(@Param(name = "key") int number) {
    Bytes key = key(number);
    KeyValue cached = store.cached(key, store.revision());
    if (cached != null) {
      return cached.valueUtf8();
    }
    try (ReadView view = store.read()) {
      KeyValue found = view.keyValue(key);
      if (found == null) {
        return null;
      }
      store.remember(found, view.revision());
      return found.valueUtf8();
    }
  }

  private static Bytes key(int number) {
    return Bytes.utf8("key-" + number);
  }

  /** The sequential specification. */
  public static final class OneMap {
    private final Map<Integer, String> map = new HashMap<>();

    public void put(int key, int value) {
      map.put(key, "" + value);
    }

    public void delete(int key) {
      map.remove(key);
    }

    public String get(int key) {
      return map.get(key);
    }
  }

  /**
   * Most races of the cache are found by {@code ReadCacheTest}, and much sooner. So this runs each
   * scenario 200 times, and 1,000 times with {@code -Dreplistore.full=true}.
   */
  @Test
  void reads_withAConcurrentWriter_areLinearizable() {
    Linearizability.check(MvccStoreLinearizabilityTest.class, OneMap.class);
  }
}
