package io.replistore.bench.growth;

import static io.replistore.bench.growth.Deployment.LONG;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The data of the key-value, watch and lease rows. Rows may overwrite keys, but keep their number.
 *
 * @param count how many keys are in {@link #ALL}
 * @param start the first revision of these keys. Since then, {@link #QUIET} has changed once
 * @param old a revision with all these keys, which no cache of recent changes covers
 * @param lease has a tenth as many keys
 */
record Keys(int count, Revision start, Revision old, LeaseId lease) {
  static final KeyRange ALL = KeyRange.prefix("/keys/");
  static final KeyRange QUIET = KeyRange.prefix("/quiet/");
  static final String CHANGED = "/quiet/changed";
  static final String VALUE = "v".repeat(100);

  /** Besides these keys, a tenth as many have a TTL, and there is a lease for every hundredth. */
  static Keys load(ReplicatedStore store, int count) {
    Revision start = fill(store, "/quiet/", 1_100, o -> o).next();
    Revision old = fill(store, "/keys/", count, o -> o);
    LeaseId lease = store.leases().grant(LONG).id();
    fill(store, "/leased/", count / 10, o -> o.lease(lease));
    fill(store, "/ttl/", count / 10, o -> o.ttl(LONG));
    Site.inParallel(count / 100, _ -> store.leases().grant(LONG));
    fill(store, "/later/", 30_000, o -> o);
    store.kv().put(CHANGED, VALUE);
    return new Keys(count, start, old, lease);
  }

  static Revision fill(
      ReplicatedStore store, String prefix, int count, UnaryOperator<PutOptions> options) {
    return write(
        store, IntStream.range(0, count).mapToObj(i -> Op.put(key(prefix, i), VALUE, options)));
  }

  /** Commits 100 operations at a time, and returns the last revision. */
  static Revision write(ReplicatedStore store, Stream<Op> ops) {
    return ops.gather(Gatherers.windowFixed(100))
        .gather(Gatherers.mapConcurrent(8, batch -> store.txn().then(batch).commit().revision()))
        .max(Revision::compareTo)
        .orElseThrow();
  }

  static String key(String prefix, int number) {
    return prefix + (10_000_000 + number);
  }

  static String key(int number) {
    return key("/keys/", number);
  }

  /** One of 20 keys across the range. The caches hold these at both sizes. */
  String spread(int turn) {
    return key(turn % 20 * (count / 20));
  }

  KeyRange first(int keys) {
    return KeyRange.closedOpen(key(0), key(keys));
  }
}
