package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests that crash etcd 3.5.30 or make it lose a record are harmless here. */
class FatalRequestsTest {
  private static final KeyRange FROM_KEY = KeyRange.atLeast("b");

  @TempDir private Path directory;
  private ReplicatedStore store;

  /** The storage engine. */
  enum Medium {
    MEMORY(path -> new InMemoryStorage()),
    FILES(path -> RocksDbStorage.open(path, RocksDbOptions.DEFAULT));

    private final Function<Path, OrderedStorage> storage;

    Medium(Function<Path, OrderedStorage> storage) {
      this.storage = storage;
    }
  }

  private void open(Medium medium) {
    store =
        LocalStore.open(
            medium.storage.apply(directory.resolve("data")),
            StoreLimits.DEFAULT,
            Optional.of(new ManualTicker()));
  }

  private void openWithEntries(Medium medium) {
    open(medium);
    store.kv().put("a", "1");
    store.kv().put("b", "2");
    store.kv().put("c", "3");
    store.kv().put("b", "4");
  }

  private List<KeyValue> entries() {
    return store.kv().range(KeyRange.all()).keyValues();
  }

  private List<String> history() {
    List<String> received = new ArrayList<>();
    store
        .watch()
        .watch(
            KeyRange.all(),
            o -> o.from(store.status().compactRevision().orElse(Revision.of(1))),
            signal ->
                signal
                    .events()
                    .forEach(
                        e -> received.add(e.type() + " " + e.keyValue().keyUtf8() + e.revision())));
    return received;
  }

  private static Op touch(String key) {
    return Op.touch(Bytes.utf8(key), o -> o);
  }

  /** A from-key delete and a put of a key in its range, in either order and nested. */
  static Stream<List<Op>> deletesWithPuts() {
    Op delete = Op.delete(FROM_KEY, o -> o.withPrevious());
    return Stream.of(touch("b"), touch("c"), Op.put("b", "5"), Op.put("z", "5"))
        .flatMap(put ->
            Stream.of(
                List.of(delete, put),
                List.of(put, delete),
                List.of(Op.nested(TxnRequest.when().then(delete)), put),
                List.of(delete, Op.nested(TxnRequest.when().then(put))),
                List.of(Op.nested(TxnRequest.when().then(delete, put)))));
  }

  @ParameterizedTest
  @MethodSource("deletesWithPuts")
  void txn_deleteFromKeyAndPutOfADeletedKey_isRejectedAndNothingIsLost(List<Op> ops) {
    for (Medium medium : Medium.values()) {
      openWithEntries(medium);
      List<KeyValue> before = entries();
      List<String> historyBefore = history();
      Revision revision = store.status().revision();

      assertThatThrownBy(() -> store.txn().then(ops.toArray(Op[]::new)).commit())
          .isInstanceOf(DuplicateKeyException.class);

      assertThat(entries()).isEqualTo(before);
      assertThat(history()).isEqualTo(historyBefore);
      assertThat(store.status().revision()).isEqualTo(revision);
      store.close();
    }
  }

  /**
   * The same writes as two requests, which is allowed, then a compaction at exactly that revision.
   */
  @ParameterizedTest
  @EnumSource
  void compact_atARevisionThatDeletedAndPutAgain_keepsBoth(Medium medium) {
    openWithEntries(medium);
    Revision deleted = store.kv().delete(FROM_KEY).revision();
    Revision put = store.kv().put("b", "5").revision();
    assertThatThrownBy(() -> store.txn().then(Op.delete(FROM_KEY), Op.put("b", "6")).commit())
        .isInstanceOf(DuplicateKeyException.class);

    store.kv().compact(deleted, o -> o.physically());

    assertThat(entries()).extracting(KeyValue::keyUtf8).containsExactly("a", "b");
    assertThat(history()).containsExactly("DELETE b6", "DELETE c6", "PUT b7");
    store.kv().compact(put, o -> o.physically());
    List<KeyValue> left = entries();
    assertThat(left).extracting(KeyValue::valueUtf8).containsExactly("1", "5");
    assertThat(left.get(1).version()).isEqualTo(1);
    assertThat(history()).containsExactly("PUT b7");
    store.close();

    if (medium == Medium.FILES) {
      open(medium);
      assertThat(entries()).isEqualTo(left);
      assertThat(store.status().revision()).isEqualTo(put);
      assertThat(store.kv().put("c", "7").revision()).isEqualTo(put.next());
      assertThat(history()).containsExactly("PUT b7", "PUT c8");
      store.close();
    }
  }

  /** After the rejected transaction, compacting at the latest revision loses nothing. */
  @ParameterizedTest
  @EnumSource
  void compact_atTheNewestRevisionAfterARejection_losesNothing(Medium medium) {
    openWithEntries(medium);
    List<KeyValue> before = entries();
    assertThatThrownBy(() -> store.txn().then(Op.delete(FROM_KEY), touch("b")).commit())
        .isInstanceOf(DuplicateKeyException.class);

    store.kv().compact(store.status().revision(), o -> o.physically());

    assertThat(entries()).isEqualTo(before);
    store.close();
    if (medium == Medium.FILES) {
      open(medium);
      assertThat(entries()).isEqualTo(before);
      assertThat(history()).containsExactly("PUT b5");
      store.close();
    }
  }
}
