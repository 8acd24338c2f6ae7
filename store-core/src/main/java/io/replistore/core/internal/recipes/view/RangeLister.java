package io.replistore.core.internal.recipes.view;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.LocalData;
import io.replistore.api.kv.GetResult;
import io.replistore.api.view.ViewOptions;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a whole range: first finds out the newest revision without blocking a thread, and then
 * streams the range at that revision from the data of this member. One read at a time.
 */
final class RangeLister {
  /** The heap overhead per entry, beyond its key and value. */
  private static final long ENTRY_OVERHEAD_BYTES = 250;

  /** A range that was too large is read again after this many times as long as its read took. */
  private static final long PAUSE_FACTOR = 20;

  private final ViewContext context;
  private final KeyRange range;
  private final ViewOptions options;
  private final Supplier<TreeSnapshot> known;

  /** Null unless the last read has found the range too large. */
  private volatile @Nullable Excess excess;

  private volatile long requestNanos;

  private record Excess(LimitExceededException failure, Deadline pause) {}

  /**
   * Sends no request.
   *
   * @param known the view's current snapshot. Unchanged entries are reused from it, so relisting
   *     does not double the view's heap usage.
   */
  RangeLister(
      ViewContext context, KeyRange range, ViewOptions options, Supplier<TreeSnapshot> known) {
    this.context = context;
    this.range = range;
    this.options = options;
    this.known = known;
  }

  /**
   * The range at a revision that was the newest after this call began; fails as a read does, and
   * with {@link LimitExceededException} if it is too large.
   */
  CompletableFuture<TreeSnapshot> read() {
    requestNanos = context.ticker().nanos();
    // Any key would do, but a client may only be permitted to read this range.
    return context
        .fresh()
        .get(range.start(), o -> o)
        .thenCompose(now -> readInBackground(now::revision));
  }

  /**
   * As {@link #read}, but first passes this member's data to {@code onLocalData}, unless a leader
   * responds promptly.
   */
  CompletableFuture<TreeSnapshot> readFirst(Consumer<TreeSnapshot> onLocalData) {
    requestNanos = context.ticker().nanos();
    FirstLoad load = context.firstLoad();
    if (load.localData() != LocalData.PRESENT) {
      return read();
    }
    if (!load.hasLeader()) {
      return readLocalFirst(onLocalData);
    }
    CompletableFuture<GetResult> newest =
        context.fresh().get(range.start(), o -> o.timeout(load.leaderWait()));
    if (load.isInline() && !newest.isDone()) {
      return readLocalFirst(onLocalData);
    }
    return newest
        .handle((_, failure) -> failure == null)
        .thenCompose(hasResponded ->
            hasResponded ? readInBackground(newest.join()::revision) : readLocalFirst(onLocalData));
  }

  Duration sinceLastRequest() {
    return Duration.ofNanos(context.ticker().nanos() - requestNanos);
  }

  private CompletableFuture<TreeSnapshot> readLocalFirst(Consumer<TreeSnapshot> onLocalData) {
    return readInBackground(
            () -> context.reads().get(range.start(), o -> o.serializable()).revision())
        .thenAccept(onLocalData)
        .thenCompose(_ -> read());
  }

  private CompletableFuture<TreeSnapshot> readInBackground(Supplier<Revision> revision) {
    CompletableFuture<TreeSnapshot> listed = new CompletableFuture<>();
    Tasks.executeOrRetry(
        context.background(),
        context.ticker(),
        () -> complete(revision, listed),
        () -> listed.completeExceptionally(new StoreClosedException()));
    return listed;
  }

  private void complete(Supplier<Revision> revision, CompletableFuture<TreeSnapshot> listed) {
    TreeSnapshot snapshot;
    try {
      snapshot = readAt(revision.get());
    } catch (RuntimeException | Error e) {
      listed.completeExceptionally(e);
      return;
    }
    listed.complete(snapshot);
  }

  private TreeSnapshot readAt(Revision revision) {
    Excess last = excess;
    if (last != null && !last.pause().isOver()) {
      throw last.failure();
    }
    long begin = context.ticker().nanos();
    EntryTree before = known.get().tree();
    List<KeyValue> entries = new ArrayList<>();
    try {
      if (last != null) {
        scan(revision, _ -> {}); // Retaining the entries would fill the heap with each retry.
      }
      scan(
          revision,
          entry -> {
            KeyValue old = EntryTree.get(before, entry.key());
            entries.add(old != null && old.equals(entry) ? old : entry);
          });
    } catch (LimitExceededException e) {
      Duration pause = Duration.ofNanos(PAUSE_FACTOR * (context.ticker().nanos() - begin));
      excess = new Excess(e, Deadline.after(pause, context.ticker()));
      throw e;
    }
    excess = null;
    return new TreeSnapshot(EntryTree.of(entries), revision);
  }

  private void scan(Revision revision, Consumer<KeyValue> action) {
    long entries = 0;
    long bytes = 0;
    Iterator<KeyValue> stream =
        context.reads().stream(range, o -> o.serializable().atRevision(revision)).iterator();
    while (stream.hasNext()) {
      KeyValue entry = stream.next();
      bytes += EntryTree.bytes(entry);
      check(++entries, bytes, options, context.memory());
      action.accept(entry);
    }
  }

  /** Rejects a view that exceeds {@code options}, or the heap limit unless bytesMax was changed. */
  static void check(long entries, long bytes, ViewOptions options, MemoryBudget memory) {
    if (entries > options.entriesMax()) {
      throw new LimitExceededException("the view", "entriesMax", entries, options.entriesMax());
    }
    if (bytes > options.bytesMax()) {
      throw new LimitExceededException("the view", "bytesMax", bytes, options.bytesMax());
    }
    long onHeap = bytes + entries * ENTRY_OVERHEAD_BYTES;
    boolean isChosen = options.bytesMax() != ViewOptions.DEFAULT.bytesMax();
    if (onHeap > memory.viewBytes() && !isChosen) {
      throw new LimitExceededException(
          "the view",
          "the share of memoryBytes for a view, by default half of the heap (or its bytesMax)",
          onHeap,
          memory.viewBytes());
    }
  }
}
