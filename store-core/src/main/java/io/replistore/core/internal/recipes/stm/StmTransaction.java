package io.replistore.core.internal.recipes.stm;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.stm.Isolation;
import io.replistore.api.stm.StmContext;
import io.replistore.core.internal.recipes.stm.IsolatedReader.KnownState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private final StmScope scope;
  private final Isolation isolation;
  private final int keysMax;
  private final IsolatedReader reader;
  private final Set<Bytes> touched = new HashSet<>();
  private final Map<Bytes, Optional<KeyValue>> read = new LinkedHashMap<>();
  private final Map<Bytes, Op> writes = new LinkedHashMap<>();
  private final List<Compare> guards = new ArrayList<>();
  private KnownState learned = KnownState.NOTHING;
  private boolean lost;
  private boolean ended;

  StmTransaction(StmScope scope, Isolation isolation, int keysMax, KnownState known) {
    this.scope = scope;
    this.isolation = isolation;
    this.keysMax = keysMax;
    this.reader = new IsolatedReader(scope.store(), isolation, known);
  }

  @Override
  public void when(Compare... added) {
    checkRunning();
    for (Compare guard : List.of(added)) {
      checkRoomForOneMore();
      guards.add(guard);
    }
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
  public <K, V> Optional<V> get(KeySpace<K, V> space, K key) {
    return get(scope.keyToRead(space, key))
        .map(value -> space.decodeValue(space.keyOf(key), value));
  }

  @Override
  public <K, V> Map<K, V> getAll(KeySpace<K, V> space, Collection<? extends K> keys) {
    List<Bytes> own = keys.stream().map(key -> scope.keyToRead(space, key)).toList();
    own.forEach(this::touch);
    load(own.stream().filter(key -> !writes.containsKey(key)).toList());
    Map<K, V> values = new LinkedHashMap<>();
    keys.forEach(key -> get(space, key).ifPresent(value -> values.put(key, value)));
    return Collections.unmodifiableMap(values);
  }

  @Override
  public Revision modRevision(Bytes key) {
    return stored(key).map(KeyValue::modRevision).orElse(Revision.ZERO);
  }

  @Override
  public Optional<KeyValue> stored(Bytes key) {
    touch(key);
    load(List.of(key));
    return Objects.requireNonNull(read.get(key));
  }

  /** Adds {@code keys} to the read set. */
  private void load(List<Bytes> keys) {
    try {
      read.putAll(reader.read(keys.stream().filter(key -> !read.containsKey(key)).toList()));
    } catch (CompactedException e) {
      lost = true; // The attempt must be retried, even if the function catches the exception.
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
  public <K, V> void put(KeySpace<K, V> space, K key, V value, UnaryOperator<PutOptions> options) {
    put(scope.keyToWrite(space, key, "put"), space.valueOf(value), options);
  }

  @Override
  public void delete(Bytes key) {
    touch(key);
    writes.put(key, Op.delete(key));
  }

  @Override
  public <K, V> void delete(KeySpace<K, V> space, K key) {
    delete(scope.keyToWrite(space, key, "delete"));
  }

  /** Checks that {@code key} may be read or written now. */
  private void touch(Bytes key) {
    checkRunning();
    if (key.isEmpty()) {
      throw new EmptyKeyException();
    }
    if (!touched.contains(key)) {
      checkRoomForOneMore();
      touched.add(key);
    }
  }

  private void checkRunning() {
    if (ended) {
      throw new IllegalStateException("the transaction function has returned");
    }
  }

  private void checkRoomForOneMore() {
    if (touched.size() + guards.size() == keysMax) {
      throw new LimitExceededException("txnOpsMax", keysMax + 1L, keysMax);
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
    boolean isAgreedOn =
        writes.isEmpty() && guards.isEmpty() && (compares.isEmpty() || reader.isAtOneRevision());
    if (isAgreedOn && reader.newest().isPresent()) {
      return reader.newest();
    }
    List<Bytes> requested = isPrefetchSmall() ? List.copyOf(read.keySet()) : List.of();
    TxnResult result =
        send(
            new TxnRequest(
                compares, List.copyOf(writes.values()), requested.stream().map(Op::get).toList()));
    if (result.succeeded()) {
      return Optional.of(result.header());
    }
    learned =
        new KnownState(Optional.of(result.header()), IsolatedReader.entries(requested, result));
    return Optional.empty();
  }

  /** The guards form an outer transaction, which distinguishes their failure from a conflict. */
  private TxnResult send(TxnRequest request) {
    Txn txn = scope.store().txn();
    if (guards.isEmpty()) {
      return txn.when(request.compares())
          .then(request.success())
          .orElse(request.failure())
          .commit();
    }
    TxnResult outer = txn.when(guards).then(Op.nested(request)).commit();
    if (!outer.succeeded()) {
      throw new GuardFailedException(
          "a guard of the transaction does not hold at revision " + outer.revision().value(),
          "stop the work that it protects");
    }
    TxnResult inner = (TxnResult) outer.results().getFirst();
    return new TxnResult(outer.header(), inner.succeeded(), inner.results());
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
}
