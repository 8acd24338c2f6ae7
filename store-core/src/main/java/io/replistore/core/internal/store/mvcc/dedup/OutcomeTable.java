package io.replistore.core.internal.store.mvcc.dedup;

import io.replistore.core.internal.store.codec.OutcomesCodec;
import io.replistore.core.internal.store.codec.OutcomesCodec.Outcomes;
import io.replistore.core.internal.store.codec.RememberedOutcome;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the newest outcomes of commands, so that duplicate commands are detected. Outcomes are
 * added in the order of the log, and the oldest outcomes are removed when there are too many. So
 * the content only depends on the log, and not on how its entries were combined into batches.
 *
 * <p>An outcome takes 80 bytes on the heap and about 50 bytes in the storage. The outcomes of a
 * batch are written as one record, in the same commit as the changes. Confined to the apply thread.
 */
public final class OutcomeTable {
  /**
   * How many outcomes are remembered. The number cannot be configured, because all members must
   * agree on the outcome of a duplicate.
   */
  public static final int OUTCOMES_MAX = 65_536;

  private final int outcomesMax;
  private OutcomeWindow outcomes;

  /** The records in the storage, by the index of the last outcome in each. */
  private final Deque<Long> records = new ArrayDeque<>();

  private final List<RememberedOutcome> unwritten = new ArrayList<>();

  /** What the newest record holds. */
  private List<RememberedOutcome> newest = List.of();

  private long forgottenIndex;

  /**
   * A table with the outcomes in {@code view}.
   *
   * @param outcomesMax how many to remember; positive
   */
  public OutcomeTable(ReadView view, int outcomesMax) {
    this.outcomesMax = outcomesMax;
    this.outcomes = new OutcomeWindow(outcomesMax);
    reload(view);
  }

  /** Replaces the content of the table by the outcomes in {@code view}. */
  public void reload(ReadView view) {
    outcomes = new OutcomeWindow(outcomesMax);
    records.clear();
    unwritten.clear();
    newest = List.of();
    forgottenIndex = 0;
    try (StorageIterator iterator =
        view.snapshot().iterator(Table.META, OutcomesCodec.lowest(), OutcomesCodec.end())) {
      for (; iterator.isValid(); iterator.next()) {
        records.add(OutcomesCodec.index(iterator.key()));
        Outcomes record = OutcomesCodec.decode(iterator.value());
        // The oldest record may contain outcomes that were already evicted. Adding the later
        // outcomes evicts them again.
        record.outcomes().forEach(outcomes::add);
        forgottenIndex = record.forgottenIndex();
        newest = record.outcomes();
      }
    }
  }

  /** The outcome of the command {@code id}, or null if the command is not remembered. */
  public @Nullable RememberedOutcome get(RememberedOutcome.Id id) {
    return outcomes.get(id);
  }

  /** The log index of the newest evicted outcome; 0 if there is none. */
  public long forgottenIndex() {
    return forgottenIndex;
  }

  /** Remembers the outcome of a command that is not remembered yet. */
  public void add(RememberedOutcome outcome) {
    long forgotten = outcomes.add(outcome);
    if (forgotten != 0) {
      forgottenIndex = forgotten;
    }
    unwritten.add(outcome);
  }

  /** Writes all new outcomes to {@code writer}, and removes records that are no longer needed. */
  public void writeTo(MvccWriter writer) {
    if (unwritten.isEmpty()) {
      return;
    }
    long last = unwritten.getLast().index();
    Long before = records.peekLast();
    if (before != null && before == last) {
      // An entry with several commands is committed in parts: one record holds all its outcomes.
      unwritten.addAll(0, newest);
    } else {
      records.add(last);
    }
    newest = List.copyOf(unwritten);
    byte[] record = OutcomesCodec.encode(new Outcomes(forgottenIndex, newest));
    writer.atCommit(batch -> batch.put(Table.META, OutcomesCodec.key(last), record));
    unwritten.clear();
    // An entry can have many outcomes. If the newest evicted outcome is among them, the entry's
    // later outcomes may still be remembered.
    for (Long oldest = records.peek();
        oldest != null && oldest < forgottenIndex;
        oldest = records.peek()) {
      byte[] old = OutcomesCodec.key(oldest);
      writer.atCommit(batch -> batch.delete(Table.META, old));
      records.remove();
    }
  }
}
