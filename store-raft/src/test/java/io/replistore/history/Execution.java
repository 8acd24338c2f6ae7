package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions.LeaseMode;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Evaluates a request against a state without changing it, to get the expected response and events.
 */
final class Execution {
  private static final MemberId PLACEHOLDER_MEMBER = MemberId.of("expected");

  private final State base;
  private final long revision;
  private final TreeMap<Bytes, KeyValue> puts = new TreeMap<>();
  private final TreeMap<Bytes, Boolean> touched = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();

  /** Evaluates against {@code base}; writes get {@code revision}. */
  Execution(State base, long revision) {
    this.base = base;
    this.revision = revision;
  }

  List<Event> events() {
    return events;
  }

  OpResult run(Op op) {
    if (op instanceof Op.Put put) {
      return put(put);
    }
    if (op instanceof Op.Range range) {
      return range(range);
    }
    if (op instanceof Op.Delete delete) {
      return delete(delete);
    }
    return txn(((Op.Nested) op).request());
  }

  private Header header() {
    return new Header(PLACEHOLDER_MEMBER, Revision.of(revision), new Term(0));
  }

  private List<KeyValue> select(KeyRange range) {
    NavigableMap<Bytes, KeyValue> before = base.range(range);
    if (touched.isEmpty()) {
      return List.copyOf(before.values());
    }
    TreeMap<Bytes, KeyValue> now = new TreeMap<>(before);
    now.keySet().removeAll(touched.keySet());
    puts.forEach((key, entry) -> {
      if (range.contains(key)) {
        now.put(key, entry);
      }
    });
    return List.copyOf(now.values());
  }

  private PutResult put(Op.Put put) {
    KeyValue old = select(KeyRange.single(put.key())).stream().findFirst().orElse(null);
    LeaseId lease =
        put.options().leaseMode() == LeaseMode.KEEP && old != null
            ? old.lease()
            : put.options().lease();
    KeyValue now =
        new KeyValue(
            put.key(),
            put.value() == null && old != null
                ? old.value()
                : Objects.requireNonNullElse(put.value(), Bytes.empty()),
            old == null ? Revision.of(revision) : old.createRevision(),
            Revision.of(revision),
            old == null ? 1 : old.version() + 1,
            lease);
    puts.put(put.key(), now);
    touched.put(put.key(), true);
    events.add(new Event(Event.Type.PUT, now, Event.Previous.NOT_REQUESTED, null));
    return new PutResult(header(), put.options().previous() ? old : null);
  }

  private RangeResult range(Op.Range range) {
    RangeOptions options = range.options();
    List<KeyValue> all = select(range.range());
    List<KeyValue> found = Selection.of(options, all);
    boolean more = false;
    if (options.projection() == RangeOptions.Projection.COUNT_ONLY) {
      found = List.of();
    } else if (found.size() > options.limit()) {
      found = found.subList(0, (int) options.limit());
      more = true;
    }
    if (options.projection() == RangeOptions.Projection.KEYS_ONLY) {
      found = found.stream().map(KeyValue::withoutValue).toList();
    }
    return new RangeResult(header(), found, more, all.size());
  }

  private DeleteResult delete(Op.Delete delete) {
    List<KeyValue> found = select(delete.range());
    for (KeyValue entry : found) {
      puts.remove(entry.key());
      touched.put(entry.key(), true);
      KeyValue gone =
          new KeyValue(
              entry.key(), Bytes.empty(), Revision.ZERO, Revision.of(revision), 0, LeaseId.NONE);
      events.add(new Event(Event.Type.DELETE, gone, Event.Previous.NOT_REQUESTED, null));
    }
    return new DeleteResult(
        header(), found.size(), delete.options().previous() ? found : List.of());
  }

  /** Compares, including nested ones, see the state before the whole transaction. */
  private TxnResult txn(TxnRequest request) {
    boolean succeeded =
        request.compares().stream().allMatch(compare -> Condition.holds(compare, base));
    List<OpResult> results = new ArrayList<>();
    for (Op op : succeeded ? request.success() : request.failure()) {
      results.add(run(op));
    }
    return new TxnResult(header(), succeeded, results);
  }
}
