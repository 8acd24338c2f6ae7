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
 * All that is known of a run.
 *
 * @param origin what the store had in the beginning
 * @param disturbances when something was done to the members
 * @param ends what the members held when clients had stopped; perhaps several times
 * @param surprises what should not have happened to clients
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

  /** Makes a history; everything is copied. */
  public History {
    operations = List.copyOf(operations);
    watches = List.copyOf(watches);
    disturbances = List.copyOf(disturbances);
    ends = List.copyOf(ends);
    surprises = List.copyOf(surprises);
  }

  /**
   * What a store begins with.
   *
   * @param revision at which it begins; everything before counts as compacted
   */
  public record Origin(long revision, List<KeyValue> entries) {
    /** A store that was never used. */
    public static final Origin EMPTY = new Origin(1, List.of());

    /** Makes it; {@code entries} is copied. */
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

  /** Something that was done to members, in nanoseconds since the beginning. */
  public record Disturbance(String what, long from, long to) {}

  /**
   * What the members held at the end of a phase.
   *
   * @param revision the newest one, read linearizably
   * @param members those that came to it, and what they held
   * @param expected the names of all members
   */
  public record End(
      String phase,
      long time,
      long revision,
      Map<String, MemberEnd> members,
      List<String> expected) {}

  /** What a member held, and its hash. */
  public record MemberEnd(List<KeyValue> entries, StoreHash hash) {}

  /** Whether nothing was done to the members in this time. */
  boolean isCalm(long from, long to) {
    return disturbances.stream().noneMatch(each -> each.from() < to && each.to() > from);
  }

  /** The same run with other operations. */
  public History withOperations(List<Operation> changed) {
    return new History(origin, changed, watches, disturbances, ends, surprises, locks);
  }

  /** The same run with other watches. */
  public History withWatches(List<WatchRecord> changed) {
    return new History(origin, operations, changed, disturbances, ends, surprises, locks);
  }

  /** The same run with other ends. */
  public History withEnds(List<End> changed) {
    return new History(origin, operations, watches, disturbances, changed, surprises, locks);
  }

  /** The same run with other users of locks. */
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
