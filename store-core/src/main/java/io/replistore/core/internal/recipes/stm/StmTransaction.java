package io.replistore.core.internal.recipes.stm;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.stm.Isolation;
import io.replistore.api.stm.StmContext;
import io.replistore.core.internal.recipes.stm.IsolatedReader.KnownState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One attempt of an STM function: its read set and write set. Not thread-safe. */
final class StmTransaction implements StmContext {
  /**
   * The largest amount of data that a conflicting commit returns, so that the next attempt need not
   * read it again.
   */
  private static final long PREFETCH_BYTES_MAX = 1 << 20;

  private final ReplicatedStore store;
  private final Isolation isolation;
  private final int keysMax;
  private final IsolatedReader reader;
  private final Set<Bytes> touched = new HashSet<>();
  private final Map<Bytes, Optional<KeyValue>> read = new LinkedHashMap<>();
  private final Map<Bytes, Op> writes = new LinkedHashMap<>();
  private KnownState learned = KnownState.NOTHING;
  private boolean lost;
  private boolean ended;

  StmTransaction(ReplicatedStore store, Isolation isolation, int keysMax, KnownState known) {
    this.store = store;
    this.isolation = isolation;
    this.keysMax = keysMax;
    this.reader = new IsolatedReader(store.kv(), isolation, known);
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    touch(key);
    Op own = writes.get(key);
    if (own instanceof Op.Put put) {
      return Optional.ofNullable(put.value());
    }
    return own == null ? stored(key).map(KeyValue::value) : Optional.empty();
  }

  @Override
  public Revision modRevision(Bytes key) {
    return stored(key).map(KeyValue::modRevision).orElse(Revision.ZERO);
  }

  @Override
  public Optional<KeyValue> stored(Bytes key) {
    touch(key);
    Optional<KeyValue> known = read.get(key);
    if (known != null) {
      return known;
    }
    Optional<KeyValue> response = query(key);
    read.put(key, response);
    return response;
  }

  private Optional<KeyValue> query(Bytes key) {
    try {
      return reader.read(key);
    } catch (CompactedException e) {
      lost =
          true; // The attempt's revision was compacted, so it must be retried whatever the function
      // does next.
      throw e;
    }
  }

  @Override
  public void put(Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
    Op put = Op.put(key, value, options);
    touch(key);
    writes.put(key, put);
  }

  @Override
  public void delete(Bytes key) {
    touch(key);
    writes.put(key, Op.delete(key));
  }

  /** Checks that {@code key} may be read or written now. */
  private void touch(Bytes key) {
    if (ended) {
      throw new IllegalStateException("the transaction function has returned");
    }
    if (key.isEmpty()) {
      throw new EmptyKeyException();
    }
    if (!touched.contains(key)) {
      if (touched.size() == keysMax) {
        throw new LimitExceededException("txnOpsMax", keysMax + 1L, keysMax);
      }
      touched.add(key);
    }
  }

  void end() {
    ended = true;
  }

  /** Whether the attempt's revision was compacted, so it must be retried. */
  boolean isLost() {
    return lost;
  }

  /** The data that the next attempt need not read again. */
  KnownState learned() {
    return learned;
  }

  /**
   * Commits the writes, and returns the header of the commit; empty if there was a conflict, and
   * then nothing was written.
   */
  Optional<Header> commit() {
    List<Compare> compares = compares();
    boolean isAgreedOn = writes.isEmpty() && (compares.isEmpty() || reader.isAtOneRevision());
    if (isAgreedOn && reader.newest().isPresent()) {
      return reader.newest();
    }
    List<Bytes> requested = isPrefetchSmall() ? List.copyOf(read.keySet()) : List.of();
    TxnResult result =
        store
            .txn()
            .when(compares.toArray(Compare[]::new))
            .then(writes.values().toArray(Op[]::new))
            .orElse(requested.stream().map(Op::get).toArray(Op[]::new))
            .commit();
    if (result.succeeded()) {
      return Optional.of(result.header());
    }
    learned = responded(requested, result);
    return Optional.empty();
  }

  private List<Compare> compares() {
    List<Compare> compares = new ArrayList<>();
    if (isolation == Isolation.READ_COMMITTED) {
      return compares;
    }
    read.forEach((key, entry) ->
        compares.add(
            Compare.modRevision(key)
                .isEqualTo(entry.map(KeyValue::modRevision).orElse(Revision.ZERO))));
    if (isolation == Isolation.SERIALIZABLE_SNAPSHOT && !read.isEmpty()) {
      Revision base = reader.newest().orElseThrow().revision();
      writes.keySet().stream()
          .filter(
              key -> !read.containsKey(key)) // keys that were read already have a stricter compare
          .forEach(key -> compares.add(Compare.modRevision(key).isLessThan(base.next())));
    }
    return compares;
  }

  private boolean isPrefetchSmall() {
    return read.values().stream()
            .mapToLong(entry -> entry.map(e -> e.value().length()).orElse(0))
            .sum()
        <= PREFETCH_BYTES_MAX;
  }

  private static KnownState responded(List<Bytes> requested, TxnResult result) {
    Map<Bytes, Optional<KeyValue>> entries = new HashMap<>();
    for (int i = 0; i < requested.size(); i++) {
      entries.put(requested.get(i), Optional.ofNullable(result.range(i).first()));
    }
    return new KnownState(Optional.of(result.header()), entries);
  }
}
