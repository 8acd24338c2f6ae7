package io.replistore.simulation;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.conformance.ModelStore;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The expected state of every member: a simple model that executes each command as soon as it is
 * appended, and keeps the full history.
 */
final class Truth {
  private final ModelStore model;
  private final List<NavigableMap<Bytes, KeyValue>> states = new ArrayList<>();
  private final TreeMap<Long, List<Event>> events = new TreeMap<>();
  private final TreeMap<Long, State> byIndex = new TreeMap<>();
  private final Map<Long, Outcome> outcomes = new HashMap<>();
  private final ModelLeases leases;
  private long compactRevision = -1;

  /**
   * The store after a log entry.
   *
   * @param entries all keys
   * @param leases all leases, as stored in the table
   * @param size the total size that counts toward the quota
   */
  record State(
      long revision,
      long compactRevision,
      StoreSize size,
      NavigableMap<Bytes, KeyValue> entries,
      Map<LeaseId, LeaseCodec.Entry> leases,
      long clockNanos) {}

  /** What was superseded up to each revision. */
  private final List<Long> superseded = new ArrayList<>(List.of(0L, 0L));

  Truth(StoreLimits limits) {
    model = new ModelStore(limits);
    leases = new ModelLeases(model);
    model.watch(
        KeyRange.all(),
        WatchOptions.DEFAULT.withPrevious(),
        signal -> signal.events().forEach(e -> eventsAt(e.revision().value()).add(e)));
    states.add(model.state(Revision.ZERO));
    remember(0);
  }

  private List<Event> eventsAt(long revision) {
    return events.computeIfAbsent(revision, r -> new ArrayList<>());
  }

  /** Executes the command of {@code slot}, if it has one. */
  void append(Slot slot) {
    if (slot.isCommand()) {
      outcomes.put(slot.index(), attempt(slot));
    }
    remember(slot.index());
  }

  private void remember(long index) {
    long revision = revision();
    for (long r = states.size(); r <= revision; r++) {
      states.add(model.state(Revision.of(r)));
    }
    for (long r = superseded.size(); r <= revision; r++) {
      superseded.add(superseded.get((int) r - 1) + supersededAt(r));
    }
    NavigableMap<Bytes, KeyValue> entries = states.get((int) revision);
    State state =
        new State(
            revision, compactRevision, size(entries), entries, leases.table(), leases.clockNanos());
    byIndex.put(index, state);
  }

  private StoreSize size(NavigableMap<Bytes, KeyValue> entries) {
    long latest = entries.values().stream().mapToLong(Truth::bytes).sum();
    return new StoreSize(
        latest + 64L * leases.table().size(),
        superseded.get((int) revision()),
        superseded.get((int) Math.max(0, compactRevision)));
  }

  private long supersededAt(long revision) {
    long bytes = 0;
    for (Event event : events.getOrDefault(revision, List.of())) {
      bytes += event.previousKeyValue() == null ? 0 : bytes(event.previousKeyValue());
      bytes += event.type() == Event.Type.DELETE ? bytes(event.keyValue()) : 0;
    }
    return bytes;
  }

  private static long bytes(KeyValue entry) {
    return 256L + entry.key().length() + entry.value().length();
  }

  private Outcome attempt(Slot slot) {
    try {
      return new Outcome.Done(execute(slot));
    } catch (StoreException e) {
      return new Outcome.Rejected(e);
    }
  }

  private Result execute(Slot slot) {
    Command command = slot.command();
    if (command instanceof Command.Put put) {
      return model.put(put.op().key(), put.op().value(), put.op().options());
    } else if (command instanceof Command.Delete delete) {
      return model.delete(delete.op().range(), delete.op().options());
    } else if (command instanceof Command.Txn txn) {
      return model.txn(txn.request());
    } else if (command instanceof Command.Compact compact) {
      Result result = model.compact(Revision.of(compact.revision()));
      compactRevision = compact.revision();
      return result;
    }
    return leases.execute(slot);
  }

  /** Whether {@code lease} exists, rather than another lease with the same ID. */
  boolean exists(GrantedLease lease) {
    return leases.exists(lease);
  }

  /** All existing leases. */
  List<GrantedLease> leases() {
    return leases.table().entrySet().stream()
        .map(lease -> new GrantedLease(lease.getKey(), lease.getValue().grantedIndex()))
        .toList();
  }

  long revision() {
    return model.revision().value();
  }

  /** The outcome of the command at {@code index}. */
  Outcome outcome(long index) {
    return outcomes.get(index);
  }

  /** The store after the log up to {@code index}. */
  State stateAt(long index) {
    return byIndex.floorEntry(index).getValue();
  }

  /** All keys at {@code revision}, even if it was compacted. */
  NavigableMap<Bytes, KeyValue> entriesAt(long revision) {
    return states.get((int) revision);
  }

  /** All changes from revision {@code from} to {@code to}, both inclusive. */
  List<Event> events(long from, long to) {
    return from > to
        ? List.of()
        : events.subMap(from, true, to, true).values().stream().flatMap(List::stream).toList();
  }
}
