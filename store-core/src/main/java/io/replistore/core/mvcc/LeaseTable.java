package io.replistore.core.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.mvcc.read.ResponseSize;
import io.replistore.core.storage.StorageIterator;
import io.replistore.core.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All leases, kept on the heap for fast checks. Attached keys are only in the storage. The apply
 * thread updates this table before the storage, so code that reports a lease together with its keys
 * or a revision must read it from a {@link ReadView} instead.
 */
public final class LeaseTable {
  private final Map<LeaseId, LeaseCodec.Entry> leases = new ConcurrentHashMap<>();

  public LeaseTable(ReadView view) {
    reload(view);
  }

  /** Replaces the content of the table by the leases in {@code view}. */
  public void reload(ReadView view) {
    leases.clear();
    forEach(view, leases::put);
  }

  private static void forEach(ReadView view, BiConsumer<LeaseId, LeaseCodec.Entry> action) {
    try (StorageIterator iterator =
        view.snapshot().iterator(Table.LEASES, LeaseCodec.lowest(), LeaseCodec.end())) {
      for (; iterator.isValid(); iterator.next()) {
        LeaseId id = LeaseId.of(LeaseCodec.id(iterator.key()));
        action.accept(id, LeaseCodec.decode(iterator.value()));
      }
    }
  }

  /** The leases in {@code view}, in order. */
  public static List<LeaseId> ids(ReadView view) {
    List<LeaseId> ids = new ArrayList<>();
    forEach(view, (id, lease) -> ids.add(id));
    ids.sort(null);
    return ids;
  }

  /** The lease {@code id} in {@code view}, or null if there is none. */
  public static LeaseCodec.@Nullable Entry find(ReadView view, LeaseId id) {
    byte[] lease = view.snapshot().get(Table.LEASES, LeaseCodec.key(id.value()));
    return lease == null ? null : LeaseCodec.decode(lease);
  }

  public LeaseCodec.@Nullable Entry get(LeaseId id) {
    return leases.get(id);
  }

  public boolean contains(LeaseId id) {
    return leases.containsKey(id);
  }

  public int size() {
    return leases.size();
  }

  /** All leases in no particular order. Changes that are made during the call may be missing. */
  public Map<LeaseId, LeaseCodec.Entry> all() {
    return Map.copyOf(leases);
  }

  /** Adds or replaces a lease that is being written to the storage. */
  public void put(LeaseId id, LeaseCodec.Entry lease) {
    leases.put(id, lease);
  }

  /** Removes a lease that is being removed from the storage. */
  public void remove(LeaseId id) {
    leases.remove(id);
  }

  /**
   * The keys attached to lease {@code id} in {@code view}, in order.
   *
   * @throws io.replistore.api.error.ResponseTooLargeException if {@code meter} rejects them
   */
  public static List<Bytes> keys(ReadView view, LeaseId id, ResponseSize meter) {
    List<Bytes> keys = new ArrayList<>();
    forEachKey(
        view,
        id,
        key -> {
          meter.add(key.length(), 0);
          keys.add(key);
        });
    return keys;
  }

  /** Whether a key in {@code range} is attached to lease {@code id} in {@code view}. */
  public static boolean hasKeyIn(ReadView view, LeaseId id, KeyRange range) {
    Bytes end = range.endExclusive();
    byte[] from = LeaseCodec.attachment(id.value(), range.start());
    byte[] to =
        end == null
            ? LeaseCodec.attachmentsEnd(id.value())
            : LeaseCodec.attachment(id.value(), end);
    try (StorageIterator iterator = view.snapshot().iterator(Table.LEASES, from, to)) {
      return iterator.isValid();
    }
  }

  /**
   * Calls {@code action} for each key that is attached to lease {@code id} in {@code view}, in
   * order.
   */
  public static void forEachKey(ReadView view, LeaseId id, Consumer<Bytes> action) {
    byte[] from = LeaseCodec.attachments(id.value());
    byte[] to = LeaseCodec.attachmentsEnd(id.value());
    try (StorageIterator iterator = view.snapshot().iterator(Table.LEASES, from, to)) {
      for (; iterator.isValid(); iterator.next()) {
        action.accept(LeaseCodec.attachedKey(iterator.key()));
      }
    }
  }
}
