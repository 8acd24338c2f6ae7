package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.watch.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Maps revisions to the operations that created them. For an operation with a response, the
 * response has the revision. The others are looked up in the log, in case they were applied.
 */
final class Ledger implements RevisionVisitor {
  private static final Bytes LOCKS = Bytes.utf8(LockHistory.ROOT);

  private final History history;
  private final ChangeLog log;
  private final LeaseEnds leaseEnds;
  private final Neighbors neighbors;
  private final Report report;
  private final Tags tags;
  private final List<Operation> unknownDeletes;
  private final Map<Long, Operation> owners = new HashMap<>();
  private final Map<Long, Long> found = new HashMap<>();

  Ledger(History history, ChangeLog log, LeaseEnds leaseEnds, Neighbors neighbors, Report report) {
    this.neighbors = neighbors;
    this.history = history;
    this.log = log;
    this.leaseEnds = leaseEnds;
    this.report = report;
    this.tags = new Tags(history.operations());
    this.unknownDeletes =
        history.operations().stream()
            .filter(each -> each.isUnknown() && deletes(each) != null)
            .toList();
    history.operations().stream().filter(Ledger::isKnownChange).forEach(this::own);
  }

  private static Op.Delete deletes(Operation operation) {
    return operation.request() instanceof Request.Kv kv && kv.op() instanceof Op.Delete delete
        ? delete
        : null;
  }

  private static boolean isKnownChange(Operation operation) {
    return operation.isOk() && operation.result() instanceof OpResult result && isEffective(result);
  }

  private static boolean isEffective(OpResult result) {
    if (result instanceof DeleteResult delete) {
      return delete.deleted() > 0;
    }
    return result instanceof PutResult
        || (result instanceof TxnResult txn
            && txn.results().stream().anyMatch(Ledger::isEffective));
  }

  private void own(Operation operation) {
    long revision = operation.revision();
    report.check(Check.K1);
    report.check(Check.K7);
    Operation other = owners.put(revision, operation);
    if (other != null) {
      report.violation(Check.K1, revision, "two responses claim this revision", other, operation);
    }
    if (log.at(revision) == null) {
      report.violation(Check.K7, revision, "was acknowledged, but is not in the log", operation);
    }
  }

  @Override
  public void beforeChange(Change change, State before) {
    if (change.events().stream().map(Event::key).allMatch(neighbors.owns().or(Ledger::isOfLocks))) {
      return;
    }
    report.check(Check.K8);
    boolean puts = false;
    for (Event event : change.events()) {
      if (event.type() == Event.Type.PUT) {
        puts = true;
        attribute(change, event);
      }
    }
    if (!puts && !owners.containsKey(change.revision())) {
      attributeDeletes(change, before);
    }
  }

  /** Written by the recipes, not by clients; {@link LockCheck} checks these. */
  private static boolean isOfLocks(Bytes key) {
    return key.startsWith(LOCKS);
  }

  private void attribute(Change change, Event put) {
    long revision = change.revision();
    Operation writer = tags.writerOf(put.keyValue().value());
    Operation owner = owners.get(revision);
    if (writer == null) {
      report.violation(Check.K8, revision, "no client requested " + Shown.of(put.keyValue()));
    } else if (owner != null && owner.id() != writer.id()) {
      report.violation(Check.K8, revision, "belongs to one, but is of the other", owner, writer);
    } else if (owner == null && writer.outcome() instanceof Outcome.Rejected) {
      report.violation(Check.K8, revision, "definitely failed, but was applied", writer);
    } else if (owner == null && (writer.isOk() || found.containsKey(writer.id()))) {
      report.violation(
          Check.K8, revision, "was applied twice, also at " + revisionOf(writer), writer);
    } else if (owner == null) {
      claim(revision, writer);
    }
  }

  private void claim(long revision, Operation writer) {
    report.check(Check.K9);
    found.put(writer.id(), revision);
    owners.put(revision, writer);
  }

  /**
   * Attributes deletes that no response reported: to the end of a lease, or to a delete with an
   * unknown outcome.
   */
  private void attributeDeletes(Change change, State before) {
    List<Bytes> keys = change.events().stream().map(Event::key).toList();
    List<Operation> candidates =
        unknownDeletes.stream()
            .filter(each -> !found.containsKey(each.id()) && each.call() < change.seen())
            .filter(each -> keys.stream().allMatch(deletes(each).range()::contains))
            .toList();
    if (leaseEnds.isEnd(change, keys, before, !candidates.isEmpty())) {
      return;
    }
    if (candidates.isEmpty()) {
      report.violation(Check.K8, change.revision(), "no client requested the deletion of " + keys);
      return;
    }
    claim(change.revision(), earliest(candidates));
  }

  private static Operation earliest(List<Operation> operations) {
    return operations.stream().min((a, b) -> Long.compare(a.call(), b.call())).orElseThrow();
  }

  /** After the whole log is replayed, every operation known to be applied must have been found. */
  void checkKnownToBeApplied() {
    for (Operation operation : history.operations()) {
      if (operation.outcome() instanceof Outcome.Unknown unknown
          && unknown.appliedAt().isPresent()
          && operation.request().putKey().isPresent()
          && !found.containsKey(operation.id())) {
        report.violation(
            Check.K9, unknown.appliedAt().get().value(), "is not in the log", operation);
      }
    }
  }

  /** The operation that created a revision, or null. */
  Operation ownerOf(long revision) {
    return owners.get(revision);
  }

  /**
   * The revision that an operation created or read; empty if it did neither, or if it is unknown.
   */
  OptionalLong revisionOf(Operation operation) {
    Long claimed = found.get(operation.id());
    if (claimed != null) {
      return OptionalLong.of(claimed);
    }
    return operation.isOk() && operation.result() instanceof OpResult
        ? OptionalLong.of(operation.revision())
        : OptionalLong.empty();
  }

  /** Whether an operation created a revision. */
  boolean isChange(Operation operation) {
    return found.containsKey(operation.id()) || isKnownChange(operation);
  }
}
