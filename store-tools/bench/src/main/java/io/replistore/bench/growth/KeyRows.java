package io.replistore.bench.growth;

import static io.replistore.bench.growth.Deployment.LONG;
import static io.replistore.bench.growth.Keys.ALL;
import static io.replistore.bench.growth.Keys.VALUE;
import static io.replistore.bench.growth.Keys.key;
import static io.replistore.bench.growth.Row.expect;
import static io.replistore.bench.growth.Row.one;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.Sort;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The rows of keys, transactions and leases. */
final class KeyRows {
  static final String SORTS = "any key can be the first in that order, so each must be compared";

  private KeyRows() {}

  static void reads(Site s) {
    Keys keys = s.keys();
    KeyValueStore kv = s.store.kv();
    int part = s.size / 50;
    s.row("get", () -> one(kv.get(keys.spread(s.next())).exists()));
    s.row(
        "get, old",
        () -> one(kv.get(keys.spread(s.next()), o -> o.atRevision(keys.old())).exists()));
    for (boolean isOld : List.of(false, true)) {
      RangeOptions at = isOld ? RangeOptions.DEFAULT.atRevision(keys.old()) : RangeOptions.DEFAULT;
      String age = isOld ? ", old" : "";
      for (boolean isDown : List.of(false, true)) {
        RangeOptions way = at.sort(new Sort(Sort.Target.KEY, isDown));
        String how = (isDown ? ", descending" : "") + age;
        s.row("range of 100" + how, () -> expect(100, size(kv.range(keys.first(100), _ -> way))));
        s.row("range of 2 %" + how, () -> expect(part, size(kv.range(keys.first(part), _ -> way))));
        s.row(
            "pages" + how,
            pages(
                isDown,
                rest ->
                    kv.range(rest, _ -> way.limit(100)).keyValues().stream()
                        .map(KeyValue::key)
                        .toList()));
        s.row(
            "start of a stream" + how,
            () -> expect(10, kv.stream(ALL, _ -> way).limit(10).count()));
        s.row(
            "stream of 2 %" + how,
            () -> expect(part, kv.stream(keys.first(part), _ -> way).count()));
      }

      s.row("count again" + age, () -> one(kv.range(ALL, _ -> at.countOnly()).count() == s.size));
    }
    // Only at an old revision, because at the current one just the smaller size fits in the cache.
    s.row(
        "stream of all keys, old",
        () -> expect(s.size, kv.stream(ALL, o -> o.atRevision(keys.old()).keysOnly()).count()));
    s.growing(
        "first count",
        "a count visits each key once",
        () -> {
          // No earlier range contains this one.
          KeyRange fresh =
              KeyRange.closedOpen(key("/lb", 9_999_999 - s.next()), key("/leased0", s.next()));
          return one(kv.range(fresh, RangeOptions::countOnly).count() == s.size / 10);
        });
    Sort byValue = Sort.descending(Sort.Target.VALUE);
    s.row(
        "sort by value",
        () -> expect(part, size(kv.range(keys.first(part), o -> o.sort(byValue)))));
    s.growing(
        "top 10 by value",
        SORTS,
        () -> expect(10, size(kv.range(keys.first(part), o -> o.sort(byValue).limit(10)))));
    KeySpace<String, String> space =
        s.store.coordination().keySpace("/keys/", Codec.utf8(), Codec.utf8());
    s.row(
        "first page of a key space",
        () -> expect(100, space.entries(q -> q.limit(100)).entries().size()));
    s.growing(
        "Admin.usage",
        "it sums the keys of any prefix, and samples beyond 300,000 steps",
        () -> one(s.store.coordination().admin().usage("/leased/").total().keys() > 0));
  }

  /**
   * Each call reads the next 100 of all keys. It starts again after 90 pages, so that the cache
   * holds as much at both sizes. Those are more ranges than the store keeps counts of.
   */
  static Row.Call pages(boolean isDown, Function<KeyRange, List<Bytes>> read) {
    AtomicReference<KeyRange> rest = new AtomicReference<>(ALL);
    AtomicInteger calls = new AtomicInteger();
    return () -> {
      int number = calls.getAndIncrement() % 90;
      if (number == 45) {
        var _ = read.apply(ALL); // Keeps its count, so that the next start is not a first count.
      }
      List<Bytes> page = read.apply(number == 0 ? ALL : rest.get());
      one((page.getFirst().compareTo(page.getLast()) > 0) == isDown);
      rest.set(isDown ? ALL.before(page.getLast()) : ALL.after(page.getLast()));
      return expect(100, page.size());
    };
  }

  static void writes(Site s) {
    Keys keys = s.keys();
    KeyValueStore kv = s.store.kv();
    Op put = Op.put(key(0), VALUE);
    s.row(
        "put",
        () ->
            one(kv.put(keys.spread(s.next()), VALUE, PutOptions::withPrevious).previous() != null));
    s.row(
        "put, then count",
        () ->
            one(
                kv.put(key(0), VALUE)
                    .revision()
                    .equals(kv.range(ALL, RangeOptions::countOnly).revision())));
    s.row(
        "put and delete",
        () -> {
          kv.put(key(0) + "x", VALUE);
          return expect(1, kv.delete(key(0) + "x").deleted());
        });
    s.row(
        "compare and swap",
        () ->
            one(
                s.store
                    .txn()
                    .when(Compare.value(key(0)).isEqualTo(VALUE))
                    .then(put)
                    .commit()
                    .succeeded()));
    s.row(
        "txn if a range is empty",
        () -> one(!s.store.txn().when(Compare.notExists(ALL)).then(put).commit().succeeded()));
    s.row(
        "txn if a range has keys",
        () -> one(s.store.txn().when(Compare.exists(ALL)).then(put).commit().succeeded()));
    Op page = Op.range(ALL, o -> o.limit(10));
    s.row(
        "txn that reads a page",
        () -> expect(10, size(s.store.txn().then(page).commit().range(0))));
    s.row(
        "txn that puts and reads a page",
        () -> expect(10, size(s.store.txn().then(put, page).commit().range(1))));
    s.row(
        "STM",
        () ->
            expect(
                1,
                s.store
                    .coordination()
                    .stm()
                    .run(tx -> tx.put(key(1), tx.get(keys.spread(s.next())).orElseThrow()))
                    .attempts()));
    int batch = s.size / 100;
    s.row(
        "fill and delete a range",
        () -> expect(batch, kv.delete(filled(s, batch, o -> o)).deleted()));
    s.row(
        "fill and delete in steps",
        () -> expect(batch, kv.deleteInSteps(filled(s, batch, o -> o)).deleted()));
  }

  private static KeyRange filled(Site s, int count, UnaryOperator<PutOptions> options) {
    String prefix = "/filled/" + s.member.status().revision() + "/";
    Keys.fill(s.member, prefix, count, options);
    return KeyRange.prefix(prefix);
  }

  static void leases(Site s) {
    LeaseId large = s.keys().lease();
    KeyValueStore kv = s.store.kv();
    Leases leases = s.store.leases();
    s.row("grant and revoke", () -> one(!leases.revoke(leases.grant(LONG).id()).id().isNone()));
    s.row("keep alive", () -> one(leases.keepAlive(large).ttl().equals(LONG)));
    s.row(
        "put on a large lease",
        () ->
            one(
                kv.put(key("/leased/", 0), VALUE, o -> o.lease(large).withPrevious()).previous()
                    != null));
    s.row("TTL", () -> one(leases.timeToLiveWithoutKeys(large).granted().equals(LONG)));
    s.row("TTL with keys", () -> expect(s.size / 10, leases.timeToLive(large).keys().size()));
    s.row("list", () -> leases.list().leases().size());
    s.row(
        "put with a TTL",
        () ->
            one(
                kv.put(key("/ttl/", 0), VALUE, o -> o.ttl(LONG).withPrevious()).previous()
                    != null));
    s.row(
        "touch", () -> one(kv.touch(key("/ttl/", 1), PutOptions::withPrevious).previous() != null));
    s.row(
        "fill and revoke",
        () -> {
          LeaseId lease = leases.grant(LONG).id();
          KeyRange range = filled(s, s.size / 100, o -> o.lease(lease));
          leases.revoke(lease);
          return s.size / 100 * one(kv.range(range).count() == 0);
        });
  }

  /** A key has as many versions as the size, and as many other keys were created and deleted. */
  static void history(Site s) {
    KeyValueStore kv = s.store.kv();
    Revision first = kv.put("hot/key", VALUE).revision();
    Site.inParallel(s.size, _ -> s.member.kv().put("hot/key", VALUE));
    Revision last = kv.put("hot/key", VALUE).revision();
    KeyRange gone = KeyRange.prefix("gone/");
    Keys.fill(s.member, "gone/", s.size, o -> o);
    kv.delete(gone);
    kv.put("gone/last", VALUE);
    s.row("get the first version", () -> one(kv.get("hot/key", o -> o.atRevision(first)).exists()));
    s.row(
        "range at the first version",
        () -> expect(1, size(kv.range(KeyRange.prefix("hot/"), o -> o.atRevision(first)))));
    s.row("range over deleted keys", () -> expect(1, size(kv.range(gone))));
    s.row(
        "resume at the last version",
        () -> WatchRows.replay(s, KeyRange.single("hot/key"), last, 1));
    s.row(
        "replay all versions",
        () -> WatchRows.replay(s, KeyRange.single("hot/key"), first, s.size + 2));
  }

  private static int size(RangeResult result) {
    return result.keyValues().size();
  }
}
