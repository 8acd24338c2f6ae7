package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.maintenance.StoreHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything recorded about a run.
 *
 * @param origin the initial state of the store
 * @param disturbances when faults were injected
 * @param ends the state of the members after the clients had stopped; possibly several times
 * @param surprises unexpected errors of clients
 * @param locks what the users of locks and elections saw
 */
public record History(
    Origin origin,
    List<Operation> operations,
    List<WatchRecord> watches,
    List<Disturbance> disturbances,
    List<End> ends,
    List<String> surprises,
    LockHistory locks) {

  public History {
    operations = List.copyOf(operations);
    watches = List.copyOf(watches);
    disturbances = List.copyOf(disturbances);
    ends = List.copyOf(ends);
    surprises = List.copyOf(surprises);
  }

  /**
   * The initial state of a store.
   *
   * @param revision the initial revision; all earlier ones count as compacted
   */
  public record Origin(long revision, List<KeyValue> entries) {
    /** A store that was never used. */
    public static final Origin EMPTY = new Origin(1, List.of());

    public Origin {
      entries = List.copyOf(entries);
    }

    /** The value of a key; empty if there is none. */
    Optional<Bytes> valueOf(Bytes key) {
      return entries.stream()
          .filter(entry -> entry.key().equals(key))
          .map(KeyValue::value)
          .findFirst();
    }
  }

  /** A fault, with its times in nanoseconds since the start of the run. */
  public record Disturbance(String what, long from, long to) {}

  /**
   * The state of the members at the end of a phase.
   *
   * @param revision the newest revision, read linearizably
   * @param members the members that reached it, with their states
   * @param expected the names of all members
   */
  public record End(
      String phase,
      long time,
      long revision,
      Map<String, MemberEnd> members,
      List<String> expected) {}

  /** The state of a member, and its hash. */
  public record MemberEnd(List<KeyValue> entries, StoreHash hash) {}

  /** Whether no fault was active in this interval. */
  boolean isFaultFree(long from, long to) {
    return disturbances.stream().noneMatch(each -> each.from() < to && each.to() > from);
  }

  public History withOperations(List<Operation> changed) {
    return new History(origin, changed, watches, disturbances, ends, surprises, locks);
  }

  public History withWatches(List<WatchRecord> changed) {
    return new History(origin, operations, changed, disturbances, ends, surprises, locks);
  }

  public History withEnds(List<End> changed) {
    return new History(origin, operations, watches, disturbances, changed, surprises, locks);
  }

  public History withLocks(LockHistory changed) {
    return new History(origin, operations, watches, disturbances, ends, surprises, changed);
  }

  /** Without the reads and watches that a lagging member has served from before the origin. */
  public History sinceOrigin() {
    return withOperations(operations.stream().filter(each -> !readsBeforeOrigin(each)).toList())
        .withWatches(
            watches.stream().filter(each -> each.firstAllowed() >= origin.revision()).toList());
  }

  private boolean readsBeforeOrigin(Operation operation) {
    Op op =
        operation.request() instanceof Request.Stream stream
            ? stream.range()
            : operation.request() instanceof Request.Kv kv ? kv.op() : null;
    return operation.isOk()
        && op instanceof Op.Range range
        && range.options().read().atRevision().map(Revision::value).orElse(operation.revision())
            < origin.revision();
  }
}
