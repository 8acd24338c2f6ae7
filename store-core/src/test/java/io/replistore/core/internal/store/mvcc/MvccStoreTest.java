package io.replistore.core.internal.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MvccStoreTest {
  private static final Bytes A = Bytes.utf8("a");
  private static final Bytes B = Bytes.utf8("b");

  @TempDir private Path directory;

  private final Listener listener = new Listener();

  /** Requests events from a moment that the test chooses, possibly in the middle of a request. */
  private static final class Listener implements CommitListener {
    private final List<String> received = new ArrayList<>();
    private boolean wantsEvents;
    private boolean wantsPrevious;

    @Override
    public boolean wantsEvents() {
      return wantsEvents;
    }

    @Override
    public boolean wantsPrevious() {
      return wantsPrevious;
    }

    @Override
    public void onCommit(long revision, List<Event> events) {
      received.add(
          revision + " " + events.stream().map(e -> e.key() + ":" + e.previous()).toList());
    }

    @Override
    public void onReset(long revision) {
      received.add("reset to " + revision);
    }
  }

  private MvccStore open() {
    return new MvccStore(new InMemoryStorage(), listener, 1 << 20);
  }

  private static void put(MvccStore store, Bytes key) {
    try (MvccWriter writer = store.newWriter()) {
      writer.put(key, Bytes.utf8("v"), LeaseId.NONE, writer.latest(key));
      writer.endRequest();
      writer.commit(store.meta().appliedIndex() + 1, 1);
    }
  }

  @Test
  void commit_listenerThatBeginsInsideARequest_getsNoPartOfIt() {
    try (MvccStore store = open();
        MvccWriter writer = store.newWriter()) {
      writer.put(A, Bytes.empty(), LeaseId.NONE, null);
      listener.wantsEvents = true;
      listener.wantsPrevious = true;
      writer.put(B, Bytes.empty(), LeaseId.NONE, null);
      writer.endRequest();
      writer.commit(1, 1);

      assertThat(listener.received).containsExactly("2 []");
    }
  }

  @Test
  void commit_requestsOfOneBatch_haveARevisionEachAndOneCallForAll_S1_2() {
    listener.wantsEvents = true;
    listener.wantsPrevious = true;
    try (MvccStore store = open();
        MvccWriter writer = store.newWriter()) {
      writer.put(A, Bytes.empty(), LeaseId.NONE, writer.latest(A));
      writer.put(B, Bytes.empty(), LeaseId.NONE, writer.latest(B));
      assertThat(writer.revision()).isEqualTo(2);
      writer.endRequest();
      assertThat(writer.revision()).isEqualTo(2);
      writer.put(A, Bytes.empty(), LeaseId.NONE, writer.latest(A));
      writer.endRequest();
      writer.endRequest();
      assertThat(store.revision()).isEqualTo(1);
      writer.commit(3, 1);

      assertThat(store.meta())
          .isEqualTo(new StoreMeta(3, 1, 3, -1, -1, new StoreSize(514, 257, 0), 0));
      assertThat(listener.received).containsExactly("3 [a:ABSENT, b:ABSENT, a:PRESENT]");
    }
  }

  /** As when a lease with very many keys ends. */
  @Test
  void commit_deletesThatAreNotListed_leaveOtherKeysInTheCache() {
    try (MvccStore store = open()) {
      put(store, A);
      put(store, B);
      for (Bytes key : List.of(A, B)) {
        store.remember(Objects.requireNonNull(store.read(view -> view.keyValue(key))), 3);
      }
      try (MvccWriter writer = store.newWriter()) {
        writer.deleteUnlisted(A, Objects.requireNonNull(writer.latest(A)));
        // A reader of the state before the commit must not put the entry back in the cache.
        store.remember(Objects.requireNonNull(store.read(view -> view.keyValue(A))), 3);
        writer.endRequest();
        writer.commit(4, 1);
      }
      assertThat(store.cached(A, 4)).isNull();
      assertThat(store.cached(B, 4)).isNotNull();
      try (MvccWriter writer = store.newWriter()) {
        assertThat(writer.latest(A)).isNull();
      }
    }
  }

  @Test
  void find_valuesNotRequested_areNotHeld() {
    try (MvccStore store = open()) {
      put(store, A);
      try (MvccWriter writer = store.newWriter()) {
        MvccWriter.Found one =
            writer.find(KeyRange.prefix("a"), false, ResponseSize.unlimited()).get(0);
        assertThat(one.entry().value()).isNull();
        assertThat(one.entry().valueLength()).isEqualTo(1);
        writer.delete(A, one.entry());
        assertThat(writer.size()).isEqualTo(new StoreSize(0, 515, 0));
      }
      // A watcher may need them.
      listener.wantsEvents = true;
      listener.wantsPrevious = true;
      try (MvccWriter writer = store.newWriter()) {
        assertThat(writer.find(KeyRange.prefix("a"), false, ResponseSize.unlimited()))
            .extracting(found -> found.entry().value())
            .containsExactly(Bytes.utf8("v"));
      }
    }
  }

  @Test
  void find_pendingChangesOverStoredKeys_takePrecedence() {
    try (MvccStore store = open()) {
      put(store, Bytes.utf8("a"));
      put(store, Bytes.utf8("c"));
      put(store, Bytes.utf8("e"));
      try (MvccWriter writer = store.newWriter()) {
        for (String key : List.of("b", "c", "f")) {
          Bytes bytes = Bytes.utf8(key);
          writer.put(bytes, Bytes.empty(), LeaseId.NONE, writer.latest(bytes));
        }
        for (String key : List.of("a", "e", "b")) {
          writer.delete(
              Bytes.utf8(key),
              writer.find(KeyRange.single(key), true, ResponseSize.unlimited()).get(0).entry());
        }

        assertThat(writer.find(KeyRange.all(), true, ResponseSize.unlimited()))
            .extracting(found -> found.key().utf8() + found.entry().version())
            .containsExactly("c2", "f1");
        assertThat(
                writer.find(
                    KeyRange.closedOpen(A, Bytes.utf8("c")), true, ResponseSize.unlimited()))
            .isEmpty();
        assertThat(writer.find(KeyRange.none(), true, ResponseSize.unlimited())).isEmpty();
      }
    }
  }

  @Test
  void restore_ofADamagedCopy_leavesTheOldContentReadable() throws Exception {
    try (MvccStore store = open()) {
      put(store, A);

      assertThatThrownBy(() -> store.restore(directory.resolve("nothing here")))
          .isInstanceOf(CorruptionException.class);

      try (ReadView view = store.read()) {
        assertThat(view.keyValue(A)).isNotNull();
      }
    }
  }

  @Test
  void restore_onAFailedStorage_rejectsReadersInsteadOfBlockingThem() {
    InMemoryStorage storage = new InMemoryStorage();
    MvccStore store = new MvccStore(storage, listener, 1 << 20);
    storage.close();

    assertThatThrownBy(() -> store.restore(directory.resolve("nothing here")))
        .isInstanceOf(StoreClosedException.class);

    assertThatThrownBy(store::read).isInstanceOf(StoreClosedException.class);
    store.close();
  }

  @Test
  void restore_whileAReaderReads_waitsForItAndThenShowsTheCopy() throws Exception {
    Path copy = directory.resolve("copy");
    try (MvccStore store = open()) {
      put(store, A);
      store.checkpoint(copy);
      put(store, B);
      ReadView view = store.read();

      CompletableFuture<Void> restored = OwnThread.run(() -> store.restore(copy));
      CompletableFuture<Long> revisionAfter = OwnThread.call(() -> revision(store));
      assertThat(view.keyValue(B)).isNotNull();
      view.close();
      restored.get();

      assertThat(revisionAfter.get()).isBetween(2L, 3L);
      assertThat(revision(store)).isEqualTo(2);
      assertThat(store.cached(B, Long.MAX_VALUE)).isNull();
      assertThat(listener.received).last().isEqualTo("reset to 2");
    }
  }

  /** Otherwise a member under constant reads could never install a snapshot. */
  @Test
  void restore_whileAReaderReads_admitsNoNewReaders() throws Exception {
    Path copy = directory.resolve("copy");
    try (MvccStore store = open()) {
      store.checkpoint(copy);
      CompletableFuture<Void> restored;
      try (ReadView view = store.read()) {
        restored = OwnThread.run(() -> store.restore(copy));
        await().until(() -> !admitsReaders(view));
        assertThat(restored).isNotDone();
      }
      restored.get();
    }
  }

  private static boolean admitsReaders(ReadView view) {
    boolean isIn = view.tryAcquire();
    if (isIn) {
      view.close();
    }
    return isIn;
  }

  private static long revision(MvccStore store) {
    try (ReadView view = store.read()) {
      return view.revision();
    }
  }

  /** As when the apply thread is busy for longer than the close timeout. */
  @Test
  void close_whileABatchIsWritten_waitsForItsCommit() throws Exception {
    MvccStore store = open();
    CompletableFuture<Void> closed;
    try (MvccWriter writer = store.newWriter()) {
      writer.put(A, Bytes.empty(), LeaseId.NONE, null);
      writer.endRequest();
      closed = OwnThread.run(store::close);
      await().until(() -> isClosed(store));
      writer.commit(1, 1);
    }
    closed.get();
    assertThat(isClosed(store)).isTrue();
  }

  private static boolean isClosed(MvccStore store) {
    try (ReadView view = store.read()) {
      return false;
    } catch (StoreClosedException e) {
      return true;
    }
  }

  @Test
  void read_afterClose_throwsStoreClosed() {
    MvccStore store = open();
    store.close();
    store.close();

    assertThatThrownBy(store::read).isInstanceOf(StoreClosedException.class);
  }
}
