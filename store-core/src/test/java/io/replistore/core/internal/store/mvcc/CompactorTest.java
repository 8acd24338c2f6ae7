package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a compaction removes, and that it can be interrupted at any point. */
class CompactorTest {
  private static final long SEED = 4711;
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");

  private final StepCounter reads = new StepCounter();
  private final FailingStorage storage = new FailingStorage(reads.counting(new InMemoryStorage()));
  private MvccStore store = open();
  private long index;

  private MvccStore open() {
    return new MvccStore(storage, new NoCommitListener(), 1 << 20);
  }

  private void reopen() {
    storage.failAfter(Integer.MAX_VALUE);
    store.close();
    store = open();
  }

  private void put(Bytes... keys) {
    try (MvccWriter writer = store.newWriter()) {
      for (Bytes key : keys) {
        writer.put(key, Bytes.utf8("v"), LeaseId.NONE, writer.latest(key));
      }
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  private void delete(Bytes key) {
    try (MvccWriter writer = store.newWriter()) {
      IndexEntry entry = writer.latest(key);
      if (entry != null) {
        writer.delete(key, entry);
      }
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  /** Only the logical compaction of the log entry; a {@link Compactor} does the removal. */
  private void compactLogically(long revision) {
    try (MvccWriter writer = store.newWriter()) {
      writer.compact(revision);
      writer.commit(++index, 1);
    }
  }

  private void compact(long revision) {
    compactLogically(revision);
    new Compactor(store, Runnable::run).start();
  }

  /** The main revisions of all records that are stored. */
  private List<Long> recordRevisions() {
    List<Long> found = new ArrayList<>();
    try (ReadView view = store.read();
        StorageIterator records =
            view.snapshot().iterator(Table.REVISIONS, RevisionCodec.lowest(0), null)) {
      for (; records.isValid(); records.next()) {
        found.add(RevisionCodec.main(records.key()));
      }
    }
    return found;
  }

  /** The main revisions of all versions in the history of keys, ascending. */
  private List<Long> historyRevisions() {
    List<Long> found = new ArrayList<>();
    try (ReadView view = store.read();
        StorageIterator versions =
            view.snapshot().iterator(Table.INDEX, HistoryCodec.lowest(), HistoryCodec.end(null))) {
      for (; versions.isValid(); versions.next()) {
        found.add(HistoryCodec.mod(versions.key()));
      }
    }
    found.sort(null);
    return found;
  }

  /** The example in the Javadoc of {@link Compactor}: the history of two keys, by revision. */
  private void makeHistory() {
    put(A); // 2
    put(B); // 3
    put(A); // 4
    delete(B); // 5
    put(A); // 6
    put(B); // 7
    delete(A); // 8
    delete(B); // 9
    put(A); // 10
  }

  @Test
  void pinnedBytes_copyOpensBeforeTheRemoval_includesTheCompactedVersions() {
    put(A);
    put(A);
    compactLogically(store.revision());

    try (StateCopy early = store.copy()) {
      new Compactor(store, Runnable::run).start();
      assertThat(store.pinnedBytes()).isPositive().isEqualTo(early.meta().size().compactedBytes());
    }
    try (StateCopy late = store.copy()) {
      assertThat(late.meta().size().compactedBytes()).isPositive();
      assertThat(store.pinnedBytes()).isZero();
    }
  }

  @Test
  void compact_atEachRevision_keepsTheNewestVersionsAndATombstoneAtIt_S6_3() {
    TreeMap<Long, List<Long>> kept = new TreeMap<>();
    kept.put(2L, List.of(2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L));
    kept.put(3L, List.of(2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L));
    kept.put(4L, List.of(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L));
    kept.put(5L, List.of(4L, 5L, 6L, 7L, 8L, 9L, 10L));
    kept.put(6L, List.of(6L, 7L, 8L, 9L, 10L));
    kept.put(7L, List.of(6L, 7L, 8L, 9L, 10L));
    kept.put(8L, List.of(7L, 8L, 9L, 10L));
    kept.put(9L, List.of(9L, 10L));
    kept.put(10L, List.of(10L));
    kept.forEach((revision, expected) -> {
      CompactorTest other = new CompactorTest();
      other.makeHistory();

      other.compact(revision);

      assertThat(other.recordRevisions()).as("compact at %d", revision).isEqualTo(expected);
      assertThat(other.historyRevisions()).as("compact at %d", revision).isEqualTo(expected);
    });
  }

  @Test
  void compact_stepByStep_removesTheSameAsAtOnce() {
    makeHistory();
    for (long revision = 2; revision <= 10; revision++) {
      compact(revision);
    }

    assertThat(recordRevisions()).containsExactly(10L);
    assertThat(historyRevisions()).containsExactly(10L);
  }

  @Test
  void compact_atATombstone_keepsItUntilTheNextCompaction_S6_3() {
    put(A); // 2
    delete(A); // 3
    put(B); // 4

    compact(3);
    assertThat(recordRevisions()).containsExactly(3L, 4L);

    compact(4);
    assertThat(recordRevisions()).containsExactly(4L);
  }

  @Test
  void compact_everything_thenReopen_keepsTheRevision_S1_14() {
    put(A); // 2
    delete(A); // 3
    put(B); // 4
    delete(B); // 5
    compact(5);
    reopen();
    assertThat(store.revision()).isEqualTo(5);

    put(A); // 6
    delete(A); // 7
    compact(7);
    reopen();

    assertThat(store.revision()).isEqualTo(7);
    assertThat(store.meta().compactRevision()).isEqualTo(7);
    assertThat(store.meta().compactedRevision()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void compact_interruptedAtEachCommit_isFinishedAfterReopening_S6_5(int partBatches) {
    int commits = commitsOfACompaction(partBatches);
    assertThat(commits).isGreaterThanOrEqualTo(4);
    for (int survived = 0; survived < commits; survived++) {
      CompactorTest run = new CompactorTest();
      run.makeLongHistory();
      List<KeyValue> expected = run.readAll(run.store.revision());
      List<KeyValue> expectedAtCompacted = run.readAll(2500);
      run.compactLogically(2500);
      run.storage.failAfter(survived);

      CompletableFuture<Void> interrupted =
          new Compactor(run.store, Runnable::run, partBatches).whenFinished(2500);
      run.reopen();
      assertThat(interrupted).isCompletedExceptionally();
      assertThat(run.store.meta().compactedRevision()).isLessThan(2500);
      assertThat(run.readAll(2500)).isEqualTo(expectedAtCompacted);
      new Compactor(run.store, Runnable::run).start();

      assertThat(run.store.meta().compactedRevision()).isEqualTo(2500);
      assertThat(run.readAll(run.store.revision())).isEqualTo(expected);
      assertThat(run.readAll(2500)).isEqualTo(expectedAtCompacted);
      assertThat(run.recordRevisions())
          .as("after %d commits", survived)
          .isEqualTo(survivorsOfLongHistory());
      assertThat(run.historyRevisions()).isEqualTo(survivorsOfLongHistory());
    }
  }

  private static int commitsOfACompaction(int partBatches) {
    CompactorTest run = new CompactorTest();
    run.makeLongHistory();
    run.compactLogically(2500);
    int before = run.storage.commits();
    new Compactor(run.store, Runnable::run, partBatches).start();
    assertThat(run.recordRevisions()).isEqualTo(survivorsOfLongHistory());
    return run.storage.commits() - before;
  }

  @Test
  void compact_interruptedInItsLastPart_doesNotRereadEarlierParts() {
    for (int i = 0; i < 3000; i++) {
      put(Bytes.utf8("k" + i));
    }
    compactLogically(3001);
    failAtStep(reads.steps() + 2500);
    new Compactor(store, Runnable::run, 1).start();
    reopen();

    long before = reads.steps();
    new Compactor(store, Runnable::run, 1).start();

    assertThat(reads.steps() - before).as("the last thousand changes").isBetween(1000L, 1010L);
    assertThat(store.meta().compactedRevision()).isEqualTo(3001);
  }

  private void failAtStep(long step) {
    reads.onNextStep(() -> {
      if (reads.steps() >= step) {
        throw new CorruptionException("failed on purpose");
      }
      failAtStep(step);
    });
  }

  @Test
  void compact_keysThatWerePutOnce_searchesNoVersions() {
    for (int i = 0; i < 10; i++) {
      put(Bytes.utf8("k" + i));
    }
    delete(Bytes.utf8("k0")); // 12
    put(Bytes.utf8("k0")); // 13
    compactLogically(13);
    long before = reads.seeks();

    new Compactor(store, Runnable::run).start();

    assertThat(reads.seeks() - before).as("only for the delete").isEqualTo(1);
    assertThat(recordRevisions()).containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 13L);
  }

  /** 3,000 changes of 50 keys, one per revision, starting at revision 2. */
  private void makeLongHistory() {
    Random random = new Random(SEED);
    try (MvccWriter writer = store.newWriter()) {
      for (int i = 0; i < 4000; i++) {
        Bytes key = Bytes.utf8("k" + random.nextInt(50));
        IndexEntry entry = writer.latest(key);
        if (entry != null && random.nextInt(3) == 0) {
          writer.delete(key, entry);
        } else {
          writer.put(key, Bytes.utf8("v" + i), LeaseId.NONE, entry);
        }
        writer.endRequest();
      }
      writer.commit(++index, 1);
    }
  }

  /** Applies rule S6_3 to the changes alone. */
  private static List<Long> survivorsOfLongHistory() {
    Random random = new Random(SEED);
    TreeMap<String, Long> alive = new TreeMap<>();
    TreeMap<String, Long> newest = new TreeMap<>();
    TreeSet<Long> kept = new TreeSet<>();
    for (long revision = 2; revision < 4002; revision++) {
      String key = "k" + random.nextInt(50);
      boolean deleted = alive.containsKey(key) && random.nextInt(3) == 0;
      if (deleted) {
        alive.remove(key);
      } else {
        alive.put(key, revision);
      }
      if (revision > 2500 || (revision == 2500 && deleted)) {
        kept.add(revision);
      } else if (deleted) {
        newest.remove(key);
      } else {
        newest.put(key, revision);
      }
      if (revision == 2500 && deleted) {
        newest.remove(key);
      }
    }
    kept.addAll(newest.values());
    return List.copyOf(kept);
  }

  private List<KeyValue> readAll(long at) {
    try (ReadView view = store.read()) {
      RangeOptions options = RangeOptions.DEFAULT.atRevision(Revision.of(at));
      return RangeReader.read(view, KeyRange.all(), options, ResponseSize.unlimited()).keyValues();
    }
  }

  @Test
  void read_belowTheCompactRevision_isRejectedBeforeAnythingIsRemoved_S6_6() {
    makeHistory();
    compactLogically(6);

    assertThatThrownBy(() -> readAll(5)).isInstanceOf(CompactedException.class);
    assertThat(readAll(6)).extracting(KeyValue::keyUtf8).containsExactly("a");
    assertThat(recordRevisions()).hasSize(9);
  }

  @Test
  void whenFinished_afterStop_failsInsteadOfWaitingForever() {
    makeHistory();
    compactLogically(6);
    Compactor compactor = new Compactor(store, Runnable::run);
    compactor.stop();

    assertThat(compactor.whenFinished(6))
        .failsWithin(Duration.ofSeconds(1))
        .withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(StoreClosedException.class);
  }

  @Test
  void whenFinished_pausedAndResumed_completes() {
    makeHistory();
    compactLogically(6);
    Compactor compactor = new Compactor(store, Runnable::run);
    compactor.pause();
    CompletableFuture<Void> finished = compactor.whenFinished(6);
    assertThat(finished).isNotDone();

    compactor.resume();

    assertThat(finished).isCompleted();
    assertThat(recordRevisions()).containsExactly(6L, 7L, 8L, 9L, 10L);
  }

  @Test
  void pause_beforeTheRunBegins_endsItWithoutRemovingAnything() throws Exception {
    makeHistory();
    compactLogically(6);
    Queue<Runnable> tasks = new ArrayDeque<>();
    Compactor compactor = new Compactor(store, tasks::add);
    compactor.start();
    Thread pausing = new Thread(compactor::pause);
    pausing.start();
    while (pausing.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }

    tasks.remove().run();
    pausing.join();

    assertThat(recordRevisions()).hasSize(9);
    assertThat(store.meta().compactedRevision()).isEqualTo(-1);
  }

  @Test
  void run_diskFails_failsAllWaiters() {
    makeHistory();
    compactLogically(6);
    storage.failAfter(0);

    CompletableFuture<Void> finished = new Compactor(store, Runnable::run).whenFinished(6);

    assertThatThrownBy(finished::join).hasCauseInstanceOf(CorruptionException.class);
  }
}
