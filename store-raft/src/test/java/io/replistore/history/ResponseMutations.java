package io.replistore.history;

import static io.replistore.history.Mutation.of;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.history.Outcome.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Mutations that corrupt responses. */
final class ResponseMutations {
  private static final Predicate<Request.Kv> READ =
      kv -> kv.isRange() && kv.past().isEmpty() && !kv.isSerializable();

  private ResponseMutations() {}

  static Stream<Mutation> all() {
    return Stream.concat(ofReads(), Stream.concat(ofChanges(), ofTxns()));
  }

  private static Stream<Mutation> ofReads() {
    return Stream.of(
        of("a read has another value", Check.K4, h -> wrongEntry(h, READ)),
        of("a read misses an entry", Check.K4, h -> missingEntry(h, READ)),
        of("a read counts one too many", Check.K4, h -> wrongCount(h)),
        of("a read wrongly reports more entries", Check.K4, h -> wrongMore(h)),
        of("a read of the past is wrong", Check.K10, h -> wrongEntry(h, kv -> isPast(kv))),
        of("a stream is wrong", Check.K10, ResponseMutations::wrongStream),
        of("a read of what exists is called future", Check.K10, h -> rejected(h, Reason.FUTURE)),
        of("a read of what exists is called compacted", Check.K10, ResponseMutations::notCompacted),
        of("a serializable read is wrong", Check.K12, h -> wrongEntry(h, kv -> isLocal(kv))),
        of("a serializable read falls behind", Check.K12, ResponseMutations::backwards),
        of("a read is stale", Check.K3, ResponseMutations::stale)
            .alsoNoticedBy(Check.K12, Check.O2, Check.O7),
        of("a register is read as it was", Check.LINEARIZABLE, ResponseMutations::staleRegister)
            .alsoNoticedBy(Check.K4));
  }

  private static boolean isPast(Request.Kv kv) {
    return kv.isRange() && kv.past().isPresent();
  }

  private static boolean isLocal(Request.Kv kv) {
    return kv.isRange() && kv.past().isEmpty() && kv.isSerializable();
  }

  private static Stream<Operation> reads(Histories h, Predicate<Request.Kv> which, int entries) {
    return h.responded(which)
        .filter(each -> !each.workload().equals(HistoryChecker.REGISTER))
        .filter(each -> range(each).keyValues().size() >= entries);
  }

  private static RangeResult range(Operation operation) {
    return (RangeResult) operation.result();
  }

  private static KeyValue wrong(KeyValue entry) {
    return new KeyValue(
        entry.key(),
        entry.value().concat(Bytes.utf8("!")),
        entry.createRevision(),
        entry.modRevision(),
        entry.version(),
        entry.lease());
  }

  private static RangeResult with(RangeResult old, List<KeyValue> entries) {
    return new RangeResult(old.header(), entries, old.more(), old.count());
  }

  private static RangeResult wrongFirst(RangeResult old) {
    List<KeyValue> entries = new ArrayList<>(old.keyValues());
    entries.set(0, wrong(entries.get(0)));
    return with(old, entries);
  }

  private static History wrongEntry(Histories h, Predicate<Request.Kv> which) {
    Operation read = h.oneOf(reads(h, which, 1));
    return h.replace(read, read.with(wrongFirst(range(read))));
  }

  private static History missingEntry(Histories h, Predicate<Request.Kv> which) {
    Operation read = h.oneOf(reads(h, which, 2));
    List<KeyValue> entries = range(read).keyValues();
    return h.replace(read, read.with(with(range(read), entries.subList(1, entries.size()))));
  }

  private static History wrongCount(Histories h) {
    Operation read = h.oneOf(reads(h, READ, 1));
    RangeResult old = range(read);
    return h.replace(
        read,
        read.with(new RangeResult(old.header(), old.keyValues(), old.more(), old.count() + 1)));
  }

  private static History wrongMore(Histories h) {
    Operation read = h.oneOf(reads(h, READ, 1));
    RangeResult old = range(read);
    return h.replace(
        read, read.with(new RangeResult(old.header(), old.keyValues(), !old.more(), old.count())));
  }

  private static History wrongStream(Histories h) {
    Operation read =
        h.oneOf(h.responded(Request.Stream.class).filter(r -> !range(r).keyValues().isEmpty()));
    return h.replace(read, read.with(wrongFirst(range(read))));
  }

  private static Operation readOfPast(Histories h) {
    return h.oneOf(h.responded(kv -> isPast(kv) && !kv.isSerializable()));
  }

  private static History rejected(Histories h, Reason reason) {
    Operation read = readOfPast(h);
    Operation late = read.at(h.later(), h.later() + 1);
    return h.replace(read, late.with(new Outcome.Rejected(reason, "mutation")));
  }

  private static History notCompacted(Histories h) {
    Operation read = readOfPast(h);
    Request.Kv newest =
        new Request.Kv(
            new Op.Range(
                ((Op.Range) ((Request.Kv) read.request()).op()).range(),
                io.replistore.api.kv.RangeOptions.DEFAULT.atRevision(
                    Revision.of(h.history().ends().get(0).revision()))));
    Outcome rejected = new Outcome.Rejected(Reason.COMPACTED, "mutation");
    return h.replace(read, read.with(newest).with(rejected).at(h.later(), h.later() + 1));
  }

  private static History backwards(Histories h) {
    Operation read = h.oneOf(reads(h, ResponseMutations::isLocal, 0).limit(20));
    return h.add(h.copy(read, h.later(), h.later() + 1));
  }

  private static History stale(Histories h) {
    Operation read = h.oneOf(reads(h, READ, 0).limit(20));
    return h.add(h.copy(read, h.later(), h.later() + 1));
  }

  /** Returns the key's previous value, under a revision that no other check examines. */
  private static History staleRegister(Histories h) {
    List<Operation> reads =
        h.responded(READ)
            .filter(each -> each.workload().equals(HistoryChecker.REGISTER))
            .filter(each -> !range(each).keyValues().isEmpty())
            .toList();
    Operation last = Collections.max(reads, Comparator.comparingLong(Operation::call));
    List<Operation> completed =
        reads.stream()
            .filter(each -> each.returned() < last.call())
            .filter(each -> range(each).first().key().equals(range(last).first().key()))
            .toList();
    // A value is only stale if its successor was visible before the last read began.
    KeyValue newest =
        range(Collections.max(completed, Comparator.comparingLong(Operation::revision))).first();
    Operation earlier =
        h.oneOf(completed.stream().filter(each -> !range(each).first().equals(newest)));
    return h.replace(last, last.with(with(range(last), range(earlier).keyValues())));
  }

  private static Stream<Mutation> ofChanges() {
    return Stream.of(
        of("two responses claim the same revision", Check.K1, ResponseMutations::sameRevision),
        of("a put returns a wrong previous entry", Check.K6, ResponseMutations::wrongPrevious),
        of("a delete counts one too many", Check.K6, ResponseMutations::wrongDeleted),
        of("what was acknowledged is lost", Check.K7, ResponseMutations::lost),
        of("a rejected write was applied", Check.K8, ResponseMutations::rejectedButDone),
        of("what is known to be applied is lost", Check.K9, ResponseMutations::appliedButLost),
        of("a compaction is repeated", Check.K11, ResponseMutations::compactedAgain),
        of(
            "a compaction is rejected as a future revision",
            Check.K11,
            ResponseMutations::compactionOfFuture));
  }

  private static Stream<Operation> puts(Histories h) {
    return h.responded(kv -> kv.op() instanceof Op.Put)
        .filter(each -> !each.workload().equals(HistoryChecker.REGISTER));
  }

  private static History sameRevision(Histories h) {
    Operation put = h.oneOf(puts(h));
    return h.add(h.copy(put, put.call(), put.returned()));
  }

  private static History wrongPrevious(Histories h) {
    Operation put = h.oneOf(puts(h).filter(p -> ((PutResult) p.result()).previous() != null));
    PutResult old = (PutResult) put.result();
    return h.replace(put, put.with(new PutResult(old.header(), wrong(old.previous()))));
  }

  private static History wrongDeleted(Histories h) {
    Operation delete =
        h.oneOf(
            h.responded(kv -> kv.op() instanceof Op.Delete)
                .filter(each -> ((DeleteResult) each.result()).deleted() > 0));
    DeleteResult old = (DeleteResult) delete.result();
    return h.replace(
        delete, delete.with(new DeleteResult(old.header(), old.deleted() + 1, old.previous())));
  }

  private static History lost(Histories h) {
    Operation put = h.oneOf(puts(h));
    Op.Put op = (Op.Put) ((Request.Kv) put.request()).op();
    PutResult old = (PutResult) put.result();
    io.replistore.api.Header header =
        new io.replistore.api.Header(
            old.header().member(),
            Revision.of(h.history().ends().get(0).revision() + 1),
            old.header().term());
    Request.Kv other = new Request.Kv(new Op.Put(op.key(), Bytes.utf8("lost"), op.options()));
    return h.add(
        h.copy(put, h.later(), h.later() + 1).with(other).with(new PutResult(header, null)));
  }

  private static History rejectedButDone(Histories h) {
    Operation put = h.oneOf(puts(h));
    return h.replace(put, put.with(new Outcome.Rejected(Reason.OTHER, "mutation")));
  }

  private static History appliedButLost(Histories h) {
    Operation put = h.oneOf(puts(h));
    Op.Put op = (Op.Put) ((Request.Kv) put.request()).op();
    Request.Kv other = new Request.Kv(new Op.Put(op.key(), Bytes.utf8("lost"), op.options()));
    Outcome unknown = new Outcome.Unknown(Optional.of(put.result().revision()), "mutation");
    return h.add(h.copy(put, put.call(), Operation.NEVER).with(other).with(unknown));
  }

  private static History compactedAgain(Histories h) {
    Operation compaction = h.oneOf(h.responded(Request.Compact.class));
    Operation last = h.history().operations().get(h.history().operations().size() - 1);
    CompactResult again = new CompactResult(last.result().header());
    return h.add(h.copy(compaction, h.later(), h.later() + 1).with(again));
  }

  private static History compactionOfFuture(Histories h) {
    Operation compaction = h.oneOf(h.responded(Request.Compact.class));
    Outcome rejected = new Outcome.Rejected(Reason.FUTURE, "mutation");
    return h.add(h.copy(compaction, h.later(), h.later() + 1).with(rejected));
  }

  private static Stream<Mutation> ofTxns() {
    return Stream.of(
        of("a transaction reports the other branch", Check.T1, ResponseMutations::otherBranch),
        of(
            "a read in a transaction is wrong",
            Check.T3,
            h ->
                wrongPart(h, RangeResult.class, r -> !r.keyValues().isEmpty(), r -> wrongFirst(r))),
        of(
            "a put in a transaction returns a wrong previous entry",
            Check.T4,
            h ->
                wrongPart(
                    h,
                    PutResult.class,
                    r -> r.previous() != null,
                    r -> new PutResult(r.header(), wrong(r.previous())))),
        of(
            "a delete in a transaction counts one too few",
            Check.T4,
            h ->
                wrongPart(
                    h,
                    DeleteResult.class,
                    r -> r.deleted() > 1,
                    r -> new DeleteResult(r.header(), r.deleted() - 1, r.previous()))));
  }

  private static Stream<Operation> txns(Histories h) {
    return h.responded(Request.Kv::isTxn).filter(each -> each.workload().equals("txn"));
  }

  private static History otherBranch(Histories h) {
    Operation txn = h.oneOf(txns(h));
    TxnResult old = (TxnResult) txn.result();
    return h.replace(txn, txn.with(new TxnResult(old.header(), !old.succeeded(), old.results())));
  }

  private static <R extends OpResult> History wrongPart(
      Histories h, Class<R> type, Predicate<R> which, java.util.function.UnaryOperator<R> change) {
    Operation txn =
        h.oneOf(
            txns(h)
                .filter(each ->
                    ((TxnResult) each.result())
                        .results().stream()
                            .anyMatch(r -> type.isInstance(r) && which.test(type.cast(r)))));
    TxnResult old = (TxnResult) txn.result();
    List<OpResult> results =
        old.results().stream()
            .map(r ->
                type.isInstance(r) && which.test(type.cast(r)) ? change.apply(type.cast(r)) : r)
            .toList();
    return h.replace(txn, txn.with(new TxnResult(old.header(), old.succeeded(), results)));
  }
}
