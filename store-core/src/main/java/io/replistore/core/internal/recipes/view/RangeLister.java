package io.replistore.core.internal.recipes.view;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.view.ViewOptions;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.Tasks;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reads a whole range: first finds out the newest revision without blocking a thread, and then
 * streams the range at that revision from the data of this member.
 *
 * @param known the view's current snapshot. Unchanged entries are reused from it, so relisting does
 *     not double the view's heap usage.
 */
record RangeLister(
    ViewContext context, KeyRange range, ViewOptions options, Supplier<TreeSnapshot> known) {
  /** The heap overhead per entry, beyond its key and value. */
  private static final long ENTRY_OVERHEAD_BYTES = 250;

  /**
   * The range at a revision that was the newest after this call began; fails as a read does, and
   * with {@link LimitExceededException} if it is too large.
   */
  CompletableFuture<TreeSnapshot> read() {
    // Any key would do, but a client may only be permitted to read this range.
    return context
        .fresh()
        .get(range.start(), o -> o)
        .thenCompose(now -> readInBackground(now.revision()));
  }

  private CompletableFuture<TreeSnapshot> readInBackground(Revision revision) {
    CompletableFuture<TreeSnapshot> listed = new CompletableFuture<>();
    Tasks.executeOrRetry(
        context.background(),
        context.ticker(),
        () -> complete(revision, listed),
        () -> listed.completeExceptionally(new StoreClosedException()));
    return listed;
  }

  private void complete(Revision revision, CompletableFuture<TreeSnapshot> listed) {
    TreeSnapshot snapshot;
    try {
      snapshot = readAt(revision);
    } catch (RuntimeException | Error e) {
      listed.completeExceptionally(e);
      return;
    }
    listed.complete(snapshot);
  }

  private TreeSnapshot readAt(Revision revision) {
    EntryTree before = known.get().tree();
    List<KeyValue> entries = new ArrayList<>();
    long bytes = 0;
    Iterator<KeyValue> stream =
        context.reads().stream(range, o -> o.serializable().atRevision(revision)).iterator();
    while (stream.hasNext()) {
      KeyValue entry = stream.next();
      KeyValue old = EntryTree.get(before, entry.key());
      entries.add(old != null && old.equals(entry) ? old : entry);
      bytes += EntryTree.bytes(entry);
      check(entries.size(), bytes, options, context.memory());
    }
    return new TreeSnapshot(EntryTree.of(entries), revision);
  }

  /** Rejects a view that exceeds {@code options}, or the heap limit unless bytesMax was changed. */
  static void check(long entries, long bytes, ViewOptions options, MemoryBudget memory) {
    if (entries > options.entriesMax()) {
      throw new LimitExceededException("entriesMax", entries, options.entriesMax());
    }
    if (bytes > options.bytesMax()) {
      throw new LimitExceededException("bytesMax", bytes, options.bytesMax());
    }
    long onHeap = bytes + entries * ENTRY_OVERHEAD_BYTES;
    boolean isChosen = options.bytesMax() != ViewOptions.DEFAULT.bytesMax();
    if (onHeap > memory.viewBytes() && !isChosen) {
      throw new LimitExceededException(
          "the share of memoryBytes for a view, by default half of the heap (or its bytesMax)",
          onHeap,
          memory.viewBytes());
    }
  }
}
