package io.replistore.core.internal.recipes.keyspace;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.UndecodableException.Part;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceSignal;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.keyspace.KeySpaceWatcher;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmContext;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.recipes.runtime.ForwardingListener;
import io.replistore.core.internal.recipes.runtime.MappedSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keys and values of the application's types in a store of bytes. */
public final class StoreKeySpace<K, V> implements KeySpace<K, V> {
  /** Bounded, because with the wrong codec a page would become the whole key space. */
  private static final int BEYOND_LIMIT_MAX = 100;

  private final ReplicatedStore store;
  private final EntryCodec<K, V> coding;

  /** The keys of {@code store} that begin with {@code prefix}, which may be empty. */
  public StoreKeySpace(ReplicatedStore store, Bytes prefix, Codec<K> keys, Codec<V> values) {
    this.store = store;
    this.coding =
        new EntryCodec<>(
            Objects.requireNonNull(prefix, "prefix"),
            Objects.requireNonNull(keys, "keys"),
            Objects.requireNonNull(values, "values"));
  }

  @Override
  public ReplicatedStore store() {
    return store;
  }

  @Override
  public Bytes prefix() {
    return coding.prefix();
  }

  @Override
  public KeyRange range() {
    return coding.all();
  }

  @Override
  public Bytes keyOf(K key) {
    return coding.keyOf(key);
  }

  @Override
  public Bytes valueOf(V value) {
    return coding.values().encode(value);
  }

  @Override
  public V decodeValue(Bytes wholeKey, Bytes value) {
    return coding.decodeValue(
        Objects.requireNonNull(wholeKey, "wholeKey"), Objects.requireNonNull(value, "value"));
  }

  @Override
  public Entry<K, V> decode(KeyValue entry) {
    return coding.decode(entry);
  }

  @Override
  public Optional<Entry<K, V>> get(K key, UnaryOperator<GetOptions> options) {
    return store.kv().get(keyOf(key), options).find().map(coding::decode);
  }

  @Override
  public Revision put(K key, V value, UnaryOperator<PutOptions> options) {
    return store.kv().put(keyOf(key), valueOf(value), options).revision();
  }

  @Override
  public Optional<Revision> compareAndSet(
      K key, Revision expected, V value, UnaryOperator<PutOptions> options) {
    Bytes whole = keyOf(key);
    return ifUnchanged(whole, expected, Op.put(whole, valueOf(value), options));
  }

  @Override
  public V update(K key, Function<Optional<V>, V> function) {
    Stm stm = store.coordination().stm();
    return stm.call(tx -> replace(tx, key, function)).value();
  }

  private V replace(StmContext tx, K key, Function<Optional<V>, V> function) {
    Optional<V> current = tx.get(this, key);
    V next = Objects.requireNonNull(function.apply(current), "the function returned null");
    tx.put(this, key, next, o -> current.isPresent() ? o.keepLease() : o);
    return next;
  }

  @Override
  public boolean delete(K key) {
    return store.kv().delete(keyOf(key)).deleted() > 0;
  }

  @Override
  public Optional<Revision> compareAndDelete(K key, Revision expected) {
    Bytes whole = keyOf(key);
    return expected.equals(Revision.ZERO)
        ? Optional.empty() // an absent key cannot be deleted
        : ifUnchanged(whole, expected, Op.delete(whole));
  }

  private Optional<Revision> ifUnchanged(Bytes whole, Revision expected, Op change) {
    TxnResult result =
        store.txn().when(Compare.modRevision(whole).isEqualTo(expected)).then(change).commit();
    return result.succeeded() ? Optional.of(result.revision()) : Optional.empty();
  }

  @Override
  public Entries<K, V> entries(UnaryOperator<KeyQuery<K>> query) {
    KeyQuery<K> chosen = query.apply(KeyQuery.all());
    return read(coding.range(chosen), chosen);
  }

  @Override
  public Entries<K, V> entriesAfter(K key, UnaryOperator<KeyQuery<K>> query) {
    KeyQuery<K> chosen = query.apply(KeyQuery.all());
    return read(coding.rangeAfter(key, chosen), chosen);
  }

  /** The next page follows the last key, so a page continues to a key that can be decoded. */
  private Entries<K, V> read(KeyRange range, KeyQuery<K> query) {
    Entries<K, V> page = readOnce(range, query);
    int size = page.entries().size();
    if (!page.more()
        || query.options().sort().target() != Sort.Target.KEY
        || hasKey(page.entries().getLast())) {
      return page;
    }
    Entries<K, V> longer = readOnce(range, query.limit(size + BEYOND_LIMIT_MAX));
    List<Entry<K, V>> entries = longer.entries();
    for (int end = size; end < entries.size(); end++) {
      if (hasKey(entries.get(end - 1))) {
        return new Entries<>(longer.header(), entries.subList(0, end), true);
      }
    }
    return longer;
  }

  private static boolean hasKey(Entry<?, ?> entry) {
    return entry.failure().filter(failure -> failure.part() == Part.KEY).isEmpty();
  }

  private Entries<K, V> readOnce(KeyRange range, KeyQuery<K> query) {
    RangeResult result = store.kv().range(range, o -> withValues(query));
    return new Entries<>(
        result.header(),
        result.keyValues().stream().map(coding::decodeOrKeepFailure).toList(),
        result.more());
  }

  @Override
  public Stream<Entry<K, V>> stream(UnaryOperator<KeyQuery<K>> query) {
    KeyQuery<K> chosen = query.apply(KeyQuery.all());
    return store.kv().stream(coding.range(chosen), o -> withValues(chosen))
        .map(coding::decodeOrKeepFailure);
  }

  private static RangeOptions withValues(KeyQuery<?> query) {
    RangeOptions options = query.options();
    return new RangeOptions(
        options.read(), options.sort(), options.limit(), options.filter(), Projection.FULL);
  }

  @Override
  public Watcher watch(UnaryOperator<WatchOptions> options, KeySpaceWatcher<K, V> watcher) {
    return store
        .watch()
        .watch(
            range(),
            options,
            new ForwardingListener(watcher, new DecodingHandler<>(coding, watcher)));
  }

  @Override
  public WatchSource<KeySpaceSignal<K, V>> pull(UnaryOperator<WatchOptions> options) {
    return new MappedSource<>(
        store.watch().pull(range(), options),
        signal -> new KeySpaceSignal<>(signal, DecodingHandler.changes(coding, signal)));
  }

  @Override
  public KeySpaceView<K, V> view(UnaryOperator<ViewOptions> options) {
    return new DecodedView<>(store.watch().view(range(), options), coding);
  }
}
