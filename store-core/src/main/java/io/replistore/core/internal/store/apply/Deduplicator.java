package io.replistore.core.internal.store.apply;

import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.RememberedOutcome;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.dedup.OutcomeTable;
import java.util.function.Supplier;

/**
 * Applies a command at most once, however many copies are in the log. A proposer that does not know
 * whether its command committed proposes the command again; the original may then enter the log
 * before the retry, after it, or never.
 *
 * <p><b>Invariant.</b> <i>Of all copies of a command, at most the first in the log is applied. The
 * other copies change nothing, and have the outcome of the first or {@link Outcome.Forgotten}.</i>
 *
 * <p>Every copy comes after {@link RequestId#afterIndex()}: that entry was committed before the
 * first copy was proposed, and a later entry cannot take a committed index. The remembered outcomes
 * are the newest, without gaps: every outcome after {@link OutcomeTable#forgottenIndex()}. So there
 * are two cases for a copy whose command is not remembered:
 *
 * <ul>
 *   <li>Every outcome after {@code afterIndex} is remembered. Then there was no earlier copy, and
 *       this copy is applied and remembered.
 *   <li>Some outcomes were evicted. Then there may have been an earlier copy, and this copy is
 *       skipped. So are all later copies, because {@code forgottenIndex} only grows.
 * </ul>
 *
 * <p>The decision depends only on the log, so all members agree. Sessions need not be opened, kept
 * alive or closed, and an old session cannot be mistaken for a new session.
 */
final class Deduplicator {
  private final OutcomeTable table;
  private final ResponseReplayer duplicateResponses;

  Deduplicator(MvccStore store, ResponseReplayer duplicateResponses, int outcomesMax) {
    this.duplicateResponses = duplicateResponses;
    try (ReadView view = store.read()) {
      this.table = new OutcomeTable(view, outcomesMax);
    }
  }

  /** Replaces the remembered outcomes with the outcomes in {@code view}. */
  void reload(ReadView view) {
    table.reload(view);
  }

  /** Writes new outcomes to {@code writer}, which is about to be committed. */
  void writeTo(MvccWriter writer) {
    table.writeTo(writer);
  }

  /** Whether a response will be rebuilt, which requires all earlier changes to be committed. */
  boolean willReplay(LogEntry entry) {
    RequestId requestId = entry.requestId();
    return requestId != null && entry.awaited() && table.get(id(requestId)) != null;
  }

  /**
   * Applies {@code entry}, unless an earlier copy was or may have been applied.
   *
   * @param writer the writer that the command changes
   * @param execute applies or rejects the command
   */
  Outcome apply(LogEntry entry, MvccWriter writer, Supplier<Outcome> execute) {
    RequestId requestId = entry.requestId();
    if (requestId == null) {
      return execute.get();
    }
    RememberedOutcome then = table.get(id(requestId));
    if (then != null) {
      return duplicateResponses.responding(entry).replay(entry, then);
    }
    if (mayBeForgotten(requestId, entry)) {
      return new Outcome.Forgotten(entry.index());
    }
    long before = writer.revision();
    Outcome outcome = execute.get();
    table.add(remember(entry, requestId, outcome, before, writer.revision()));
    return outcome;
  }

  private boolean mayBeForgotten(RequestId requestId, LogEntry entry) {
    // A copy cannot be at or before its afterIndex; our proposers never send such a copy.
    return table.forgottenIndex() > requestId.afterIndex()
        || requestId.afterIndex() >= entry.index();
  }

  private static RememberedOutcome.Id id(RequestId requestId) {
    return new RememberedOutcome.Id(requestId.session(), requestId.sequence());
  }

  private static RememberedOutcome remember(
      LogEntry entry, RequestId requestId, Outcome outcome, long before, long after) {
    if (outcome instanceof Outcome.Rejected rejected) {
      return RejectionCodec.remember(id(requestId), entry, after, rejected.reason());
    }
    Kind kind = after > before ? Kind.CHANGED : Kind.UNCHANGED;
    return new RememberedOutcome(id(requestId), entry.index(), entry.term(), after, kind);
  }
}
