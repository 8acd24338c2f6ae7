package io.replistore.conformance;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes one request for a {@link ModelStore} on a copy of the entries, and collects the changes.
 * Compares see the state before the request; operations see the effects of earlier operations.
 */
final class ModelTxn {
  private final ModelStore store;
  private final Revision begin;
  private final NavigableMap<Bytes, KeyValue> before;
  private final NavigableMap<Bytes, KeyValue> entries;
  private final List<Event> events = new ArrayList<>();

  ModelTxn(ModelStore store) {
    this.store = store;
    this.begin = store.revision();
    this.before = store.state(begin);
    this.entries = new TreeMap<>(before);
  }

  NavigableMap<Bytes, KeyValue> entries() {
    return entries;
  }

  /** In execution order. */
  List<Event> events() {
    return events;
  }

  /** The revision that this request creates, or the current one if it has changed nothing yet. */
  Revision revision() {
    return events.isEmpty() ? begin : begin.next();
  }

  private Header header() {
    return ModelStore.header(revision());
  }

  /** The operations that will be executed, including those of nested transactions. */
  List<Op> path(TxnRequest request) {
    return branch(request).stream()
        .flatMap(
            op -> op instanceof Op.Nested inner ? path(inner.request()).stream() : Stream.of(op))
        .toList();
  }

  TxnResult run(TxnRequest request) {
    List<OpResult> results = new ArrayList<>();
    branch(request).forEach(op -> results.add(run(op)));
    return new TxnResult(header(), succeeds(request), results);
  }

  private OpResult run(Op op) {
    if (op instanceof Op.Put put) {
      return put(put);
    } else if (op instanceof Op.Range range) {
      return range(range);
    } else if (op instanceof Op.Delete delete) {
      return delete(delete);
    } else if (op instanceof Op.Nested nested) {
      return run(nested.request());
    }
    throw new IllegalArgumentException("unknown operation: " + op);
  }

  private List<Op> branch(TxnRequest request) {
    return succeeds(request) ? request.success() : request.failure();
  }

  private boolean succeeds(TxnRequest request) {
    return request.compares().stream().allMatch(this::holds);
  }

  private boolean holds(Compare compare) {
    List<KeyValue> found = select(before, compare.range());
    return found.isEmpty()
        ? holds(compare, null)
        : found.stream().allMatch(entry -> holds(compare, entry));
  }

  private static boolean holds(Compare compare, @Nullable KeyValue entry) {
    if (compare instanceof Compare.OfValue of) {
      return entry != null && of.operator().holds(entry.value().compareTo(of.operand()));
    } else if (compare instanceof Compare.OfNumber of) {
      long number = entry == null ? 0 : number(of.target(), entry);
      return of.operator().holds(Long.compare(number, of.operand()));
    }
    throw new IllegalArgumentException("unknown compare: " + compare);
  }

  private static long number(Compare.Target target, KeyValue entry) {
    return switch (target) {
      case VERSION -> entry.version();
      case CREATE_REVISION -> entry.createRevision().value();
      case MOD_REVISION -> entry.modRevision().value();
      case LEASE -> entry.lease().value();
    };
  }

  private static List<KeyValue> select(NavigableMap<Bytes, KeyValue> from, KeyRange range) {
    return from.values().stream().filter(entry -> range.contains(entry.key())).toList();
  }

  PutResult put(Op.Put put) {
    KeyValue old = entries.get(put.key());
    Revision revision = begin.next();
    KeyValue entry =
        new KeyValue(
            put.key(),
            put.value() == null ? old.value() : put.value(),
            old == null ? revision : old.createRevision(),
            revision,
            old == null ? 1 : old.version() + 1,
            put.options().leaseMode() == PutOptions.LeaseMode.KEEP
                ? old.lease()
                : put.options().lease());
    entries.put(put.key(), entry);
    events.add(event(Event.Type.PUT, entry, old));
    return new PutResult(header(), put.options().previous() ? old : null);
  }

  DeleteResult delete(Op.Delete delete) {
    List<KeyValue> found = select(entries, delete.range());
    for (KeyValue old : found) {
      entries.remove(old.key());
      Revision revision = begin.next();
      KeyValue grave =
          new KeyValue(old.key(), Bytes.empty(), Revision.ZERO, revision, 0, LeaseId.NONE);
      events.add(event(Event.Type.DELETE, grave, old));
    }
    return new DeleteResult(
        header(), found.size(), delete.options().previous() ? found : List.of());
  }

  private static Event event(Event.Type type, KeyValue entry, @Nullable KeyValue old) {
    Event.Previous previous = old == null ? Event.Previous.ABSENT : Event.Previous.PRESENT;
    return new Event(type, entry, previous, old);
  }

  RangeResult range(Op.Range op) {
    RangeOptions options = op.options();
    NavigableMap<Bytes, KeyValue> state =
        options.read().atRevision().map(store::state).orElse(entries);
    List<KeyValue> all = select(state, op.range());
    if (options.projection() == Projection.COUNT_ONLY) {
      return new RangeResult(header(), List.of(), false, all.size());
    }
    List<KeyValue> wanted =
        all.stream()
            .filter(entry -> passes(options.filter(), entry))
            .sorted(order(options.sort()))
            .toList();
    List<KeyValue> shown =
        wanted.stream()
            .limit(options.limit())
            .map(e -> options.projection() == Projection.KEYS_ONLY ? e.withoutValue() : e)
            .toList();
    return new RangeResult(header(), shown, shown.size() < wanted.size(), all.size());
  }

  private static boolean passes(RevisionFilter filter, KeyValue entry) {
    return isBetween(filter.minMod(), entry.modRevision(), filter.maxMod())
        && isBetween(filter.minCreate(), entry.createRevision(), filter.maxCreate());
  }

  private static boolean isBetween(Optional<Revision> min, Revision it, Optional<Revision> max) {
    return min.map(it::compareTo).orElse(0) >= 0 && max.map(it::compareTo).orElse(0) <= 0;
  }

  private static Comparator<KeyValue> order(Sort sort) {
    Comparator<KeyValue> ascending =
        switch (sort.target()) {
          case KEY -> Comparator.comparing(KeyValue::key);
          case VERSION -> Comparator.comparing(KeyValue::version);
          case CREATE_REVISION -> Comparator.comparing(KeyValue::createRevision);
          case MOD_REVISION -> Comparator.comparing(KeyValue::modRevision);
          case VALUE -> Comparator.comparing(KeyValue::value);
        };
    return (sort.descending() ? ascending.reversed() : ascending).thenComparing(KeyValue::key);
  }
}
