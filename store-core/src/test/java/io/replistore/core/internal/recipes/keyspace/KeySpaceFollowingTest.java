package io.replistore.core.internal.recipes.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.keyspace.KeyChange;
import io.replistore.api.keyspace.KeyChanges;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceListener;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.keyspace.KeySpaceWatcher;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches and views of a key space, on a store that delivers synchronously. */
class KeySpaceFollowingTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final KeySpace<String, Long> stock =
      store.coordination().keySpace("/stock/", Codec.utf8(), Codec.int64());
  private final Recorder recorder = new Recorder();

  @AfterEach
  void close() {
    store.close();
  }

  private static final class Recorder
      implements KeySpaceWatcher<String, Long>, KeySpaceListener<String, Long> {
    final List<String> reported = new ArrayList<>();
    Revision revision = Revision.ZERO;

    @Override
    public void onChanges(KeyChanges<String, Long> changes) {
      changes.changes().forEach(change -> reported.add(text(change)));
      revision = changes.revision();
      assertThat(changes.resumeFrom()).isEqualTo(revision.next());
    }

    @Override
    public void onChanged(KeyChanges<String, Long> changes) {
      onChanges(changes);
    }

    private static String text(KeyChange<String, Long> change) {
      if (change instanceof KeyChange.Put<String, Long> put) {
        return put.entry().key() + "=" + put.entry().value();
      } else if (change instanceof KeyChange.Deleted<String, Long> deleted) {
        return "-" + deleted.key();
      } else if (change instanceof KeyChange.Undecodable<String, Long> undecodable) {
        return "?" + undecodable.failure().key();
      }
      throw new IllegalStateException("unknown change");
    }

    @Override
    public void onCompacted(WatchSignal.Compacted compacted) {
      reported.add("compacted");
    }

    @Override
    public void onProgress(WatchSignal.Progress progress) {
      reported.add("progress");
    }

    @Override
    public void onClosed(WatchSignal.Closed closed) {
      reported.add("closed");
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      reported.add("closed " + (failure == null ? "" : failure.getClass().getSimpleName()));
    }
  }

  @Test
  void watch_reportsOnlyChangesInTheKeySpace() {
    Watcher watcher = stock.watch(recorder);
    Revision put = stock.put("apple", 7L);
    assertThat(recorder.revision).isEqualTo(put);
    store.kv().put("/stock/pear", "many");
    store.kv().put("/stockings", "outside");
    store.kv().put("/stock/", "no key");
    stock.delete("apple");
    watcher.requestProgress();
    watcher.close();

    assertThat(recorder.reported)
        .containsExactly("apple=7", "?/stock/pear", "-apple", "progress", "closed");
  }

  @Test
  void watch_fromACompactedRevision_reportsIt() {
    Revision first = stock.put("apple", 7L);
    store.kv().compact(stock.put("apple", 8L), o -> o.physically());

    stock.watch(o -> o.from(first), recorder);

    assertThat(recorder.reported).containsExactly("compacted");
  }

  @Test
  void view_showsTheMapAndReportsDifferences() {
    stock.put("b", 2L);
    KeySpaceView<String, Long> view = stock.view();
    view.addListener(recorder);
    Revision put = stock.put("a", 1L);
    stock.delete("b");

    assertThat(view.ready().join().map()).isEqualTo(Map.of("b", 2L));
    assertThat(view.await(put).join().map()).isEqualTo(Map.of("a", 1L));
    assertThat(view.snapshot().map()).isEqualTo(Map.of("a", 1L));
    assertThat(view.get("a")).contains(1L);
    assertThat(view.get("b")).isEmpty();
    assertThat(view.bytes().snapshot().size()).isEqualTo(1);
    view.close();
    assertThat(recorder.reported).containsExactly("b=2", "a=1", "-b", "closed ");
  }

  @Test
  void view_undecodableValue_throwsOnlyWhenAccessed() {
    stock.put("a", 1L);
    store.kv().put("/stock/b", "many");
    KeySpaceView<String, Long> view = stock.view();
    view.addListener(recorder);

    assertThat(view.snapshot().map().navigableKeySet()).containsExactly("a", "b");
    assertThat(view.get("a")).contains(1L);
    assertThatThrownBy(() -> view.get("b")).isInstanceOf(UndecodableException.class);
    assertThat(recorder.reported).containsExactly("a=1", "?/stock/b");
  }

  @Test
  void view_ofAClosedStore_endsWithIt() {
    KeySpaceView<String, Long> view = stock.view();
    view.addListener(recorder);
    store.close();

    assertThat(recorder.reported).containsExactly("closed StoreClosedException");
    assertThat(view.bytes().failure()).containsInstanceOf(StoreClosedException.class);
  }
}
