package io.replistore.core.internal.recipes.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees of key spaces, on any store. */
public abstract class KeySpaceContract {
  private ReplicatedStore store;
  private KeySpace<String, Long> stock;

  /** A new, empty store. */
  protected abstract ReplicatedStore open();

  private static KeySpace<String, Long> on(ReplicatedStore store) {
    return store.coordination().keySpace("/stock/", Codec.utf8(), Codec.int64());
  }

  @BeforeEach
  void openStore() {
    store = open();
    stock = on(store);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static List<String> keys(List<Entry<String, Long>> entries) {
    return entries.stream().map(Entry::key).toList();
  }

  @Test
  void put_andGet_returnTheValueWithItsRevisions() {
    Revision first = stock.put("apple", 7L);
    Revision second = stock.put("apple", 8L);

    Entry<String, Long> entry = stock.get("apple").orElseThrow();

    assertThat(entry.key()).isEqualTo("apple");
    assertThat(entry.value()).isEqualTo(8);
    assertThat(entry.createRevision()).isEqualTo(first);
    assertThat(entry.modRevision()).isEqualTo(second);
    assertThat(entry.version()).isEqualTo(2);
    assertThat(stock.get("pear")).isEmpty();
    assertThat(stock.get("apple", o -> o.atRevision(first)).orElseThrow().value()).isEqualTo(7);
    assertThat(store.kv().get("/stock/apple").exists()).isTrue();
  }

  @Test
  void putIfAbsent_existingKey_changesNothing() {
    Revision first = stock.putIfAbsent("apple", 7L).orElseThrow();

    assertThat(stock.putIfAbsent("apple", 8L)).isEmpty();
    assertThat(stock.get("apple").orElseThrow().modRevision()).isEqualTo(first);
  }

  @Test
  void compareAndSet_onlyAtTheExpectedRevision() {
    Revision first = stock.put("apple", 7L);
    Revision second = stock.compareAndSet("apple", first, 6L).orElseThrow();

    assertThat(second.isAfter(first)).isTrue();
    assertThat(stock.compareAndSet("apple", first, 5L)).isEmpty();
    assertThat(stock.compareAndSet("pear", first, 5L)).isEmpty();
    assertThat(stock.get("apple").orElseThrow().value()).isEqualTo(6);
  }

  @Test
  void put_withALease_attachesTheKey() {
    Lease lease = store.leases().grant(Duration.ofSeconds(60));

    stock.putIfAbsent("apple", 7L, o -> o.lease(lease.id()));
    assertThat(stock.get("apple").orElseThrow().lease()).isEqualTo(lease.id());

    store.leases().revoke(lease.id());
    assertThat(stock.get("apple")).isEmpty();
  }

  @Test
  void delete_reportsWhetherTheKeyExisted() {
    Revision put = stock.put("apple", 7L);

    assertThat(stock.compareAndDelete("apple", put.next())).isEmpty();
    assertThat(stock.compareAndDelete("apple", put)).isPresent();
    assertThat(stock.compareAndDelete("apple", Revision.ZERO)).isEmpty();
    stock.put("apple", 8L);
    assertThat(stock.delete("apple")).isTrue();
    assertThat(stock.delete("apple")).isFalse();
  }

  @Test
  void entries_areInOrderAndWithinTheirBounds() {
    List.of("b", "a", "c", "d").forEach(key -> stock.put(key, 1L));
    store.kv().put("/stock/", "the prefix itself is no key");
    store.kv().put("/stockings", "outside");

    assertThat(keys(stock.entries().entries())).containsExactly("a", "b", "c", "d");
    assertThat(keys(stock.entries(q -> q.from("b").before("d")).entries()))
        .containsExactly("b", "c");
    Entries<String, Long> page = stock.entries(q -> q.reading(o -> o.limit(2).keysOnly()));
    assertThat(keys(page.entries())).containsExactly("a", "b");
    assertThat(page.more()).isTrue();
    assertThat(keys(stock.stream(q -> q.from("c")).toList())).containsExactly("c", "d");
    assertThat(keys(stock.stream(q -> q.before("b")).toList())).containsExactly("a");
    assertThat(stock.stream()).hasSize(4);
    assertThatThrownBy(() -> stock.entries(q -> q.from("c").before("c")))
        .isInstanceOf(InvalidRangeException.class);
  }

  @Test
  void numbersAsKeys_sortNumerically() {
    KeySpace<Long, String> events =
        store.coordination().keySpace(Bytes.utf8("/e/"), Codec.int64(), Codec.utf8());
    List<Long> numbers = List.of(0L, -1L, Long.MAX_VALUE, Long.MIN_VALUE, 255L, 256L, -256L);
    numbers.forEach(number -> events.put(number, "x"));

    assertThat(events.stream().map(Entry::key).toList())
        .isEqualTo(numbers.stream().sorted().toList());
    assertThat(events.stream(q -> q.before(-256L)).map(Entry::key)).containsExactly(Long.MIN_VALUE);
  }

  @Test
  void emptyPrefix_isTheWholeStore() {
    KeySpace<String, String> all = store.coordination().keySpace("", Codec.utf8(), Codec.utf8());
    store.kv().put("a", "1");
    all.put("b", "2");

    assertThat(all.range()).isEqualTo(KeyRange.all());
    assertThat(all.stream().map(Entry::value)).containsExactly("1", "2");
    assertThat(all.stream(q -> q.from("b")).map(Entry::value)).containsExactly("2");
  }

  @Test
  void undecodableValue_throwsAndNamesTheKey() {
    stock.put("a", 1L);
    store.kv().put("/stock/b", "seven");

    assertThatThrownBy(() -> stock.get("b"))
        .isInstanceOfSatisfying(
            UndecodableException.class,
            e -> {
              assertThat(e.key()).isEqualTo(Bytes.utf8("/stock/b"));
              assertThat(e.part()).isEqualTo(UndecodableException.Part.VALUE);
              assertThat(e).hasMessageContaining("/stock/b");
              assertThat(e).hasCauseInstanceOf(InvalidArgumentException.class);
            });
    assertThat(stock.get("a")).isPresent();
  }

  @Test
  void undecodableValue_keepsItsPlaceInPagesAndStreams_S3_22() {
    stock.put("a", 1L);
    store.kv().put("/stock/b", "seven");
    stock.put("c", 3L);

    List<Entry<String, Long>> page = stock.entries(q -> q.limit(2)).entries();
    Entry<String, Long> bad = page.getLast();

    assertThat(page.getFirst().value()).isEqualTo(1);
    assertThat(page.getFirst().failure()).isEmpty();
    assertThatThrownBy(bad::value).isSameAs(bad.failure().orElseThrow());
    assertThat(keys(stock.entriesAfter(bad.key(), q -> q).entries())).containsExactly("c");
    assertThat(keys(stock.stream().toList())).containsExactly("a", "b", "c");
    assertThatThrownBy(() -> stock.stream().mapToLong(Entry::value).sum())
        .isInstanceOf(UndecodableException.class);
    assertThat(stock.compareAndSet("b", bad.modRevision(), 7L)).isPresent();
  }

  @Test
  void valueDecodedAsNull_isUndecodableAndNotAbsent() {
    Codec<Long> broken = Codec.of(Codec.int64()::encode, Map.<Bytes, Long>of()::get);
    KeySpace<String, Long> space = store.coordination().keySpace("/stock/", Codec.utf8(), broken);
    space.put("a", 1L);

    assertThat(space.entries().entries().getFirst().failure()).isPresent();
    assertThatThrownBy(() -> store.coordination().stm().run(tx -> tx.get(space, "a")))
        .isInstanceOf(UndecodableException.class);
  }

  record Shelf(String aisle, long number) {}

  @Test
  void startingWith_inANamespace_selectsWholeParts_S3_21() {
    KeySpace<Shelf, Long> shelves =
        store
            .namespace("/team/")
            .coordination()
            .keySpace("/s/", Codec.composite(Shelf.class), Codec.int64());
    List.of(new Shelf("a", 10), new Shelf("ab", 1), new Shelf("a", 9))
        .forEach(shelf -> shelves.put(shelf, shelf.number()));

    assertThat(shelves.stream(q -> q.startingWith("a")).map(Entry::value)).containsExactly(9L, 10L);
    assertThat(shelves.stream(q -> q.startingWith("a", 10)).map(Entry::value)).containsExactly(10L);
    assertThatThrownBy(() -> stock.entries(q -> q.startingWith("a")))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("Codec.composite");
  }

  @Test
  void undecodableKey_throwsAndNamesTheKey() {
    Bytes foreign = Bytes.utf8("/stock/").concat(Bytes.of((byte) 0xff));
    store.kv().put(foreign, Codec.int64().encode(7L));

    Entry<String, Long> entry = stock.entries().entries().getFirst();

    assertThat(entry.value()).isEqualTo(7);
    assertThatThrownBy(entry::key)
        .isSameAs(entry.failure().orElseThrow())
        .isInstanceOfSatisfying(
            UndecodableException.class,
            e -> {
              assertThat(e.key()).isEqualTo(foreign);
              assertThat(e.part()).isEqualTo(UndecodableException.Part.KEY);
            });
  }

  @Test
  void badKeys_areRejectedBeforeAnythingIsSent() {
    assertThatThrownBy(() -> stock.put("", 1L)).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> stock.put("half \ud83d", 1L))
        .isInstanceOf(InvalidArgumentException.class);
    assertThat(stock.stream()).isEmpty();
  }

  @Test
  void transaction_overTwoKeySpaces_usesTheirBytes() {
    KeySpace<Long, String> names =
        store.coordination().keySpace("/names/", Codec.int64(), Codec.utf8());
    Revision put = stock.put("apple", 1L);

    assertThat(
            store
                .txn()
                .when(Compare.modRevision(stock.keyOf("apple")).isEqualTo(put))
                .then(
                    Op.put(stock.keyOf("apple"), stock.valueOf(0L)),
                    Op.put(names.keyOf(5L), names.valueOf("apple")))
                .commit()
                .succeeded())
        .isTrue();
    store
        .coordination()
        .stm()
        .run(tx -> {
          assertThat(tx.get(names, 5L)).isEqualTo(Optional.of("apple"));
          tx.put(stock, "apple", tx.get(stock, "apple").orElseThrow() + 9);
          tx.delete(names, 5L);
        });

    assertThat(stock.get("apple").orElseThrow().value()).isEqualTo(9);
    assertThat(names.get(5L)).isEmpty();
  }

  @Test
  void namespace_isIsolated() {
    KeySpace<String, Long> team = on(store.namespace(Bytes.utf8("/team")));
    team.put("apple", 7L);

    assertThat(store.kv().get("/team/stock/apple").exists()).isTrue();
    assertThat(stock.get("apple")).isEmpty();
    assertThat(keys(team.stream().toList())).containsExactly("apple");
  }

  @Test
  void readOnly_reads_andRejectsWrites() {
    Revision put = stock.put("apple", 7L);
    KeySpace<String, Long> reader = on(store.readOnly());

    assertThat(reader.get("apple").orElseThrow().value()).isEqualTo(7);
    for (Runnable change :
        List.<Runnable>of(
            () -> reader.put("a", 1L),
            () -> reader.putIfAbsent("a", 1L),
            () -> reader.compareAndSet("apple", put, 1L),
            () -> reader.delete("apple"),
            () -> reader.compareAndDelete("apple", put))) {
      assertThatThrownBy(change::run).isInstanceOf(NotPermittedException.class);
    }
  }

  @Test
  void closedStore_isReportedAsClosed() {
    store.close();

    assertThatThrownBy(() -> stock.put("a", 1L)).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> stock.get("a")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> stock.view()).isInstanceOf(StoreClosedException.class);
  }
}
