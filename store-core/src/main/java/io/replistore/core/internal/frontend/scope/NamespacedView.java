package io.replistore.core.internal.frontend.scope;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.recipes.view.DiffableSnapshot;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Spliterator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A view with the keys of a namespace, on top of one with whole keys. */
record NamespacedView(LiveView view, KeyRange range, KeyPrefix prefix) implements LiveView {
  @Override
  public ViewSnapshot snapshot() {
    return own(view.snapshot());
  }

  private ViewSnapshot own(ViewSnapshot whole) {
    return new NamespacedSnapshot(whole, prefix);
  }

  @Override
  public CompletableFuture<ViewSnapshot> ready() {
    return view.ready().thenApply(this::own);
  }

  @Override
  public CompletableFuture<ViewSnapshot> await(Revision revision) {
    return view.await(revision).thenApply(this::own);
  }

  @Override
  public State state() {
    return view.state();
  }

  @Override
  public Optional<StoreException> failure() {
    return view.failure();
  }

  @Override
  public Subscription addListener(ViewListener listener) {
    return view.addListener(new OwnListener(Objects.requireNonNull(listener, "listener")));
  }

  @Override
  public void close() {
    view.close();
  }

  private final class OwnListener implements ViewListener {
    private final ViewListener listener;

    OwnListener(ViewListener listener) {
      this.listener = listener;
    }

    @Override
    public void onChanged(ViewUpdate update) {
      listener.onChanged(
          new ViewUpdate(
              own(update.before()),
              own(update.after()),
              update.changes().stream().map(prefix::own).toList()));
    }

    @Override
    public void onReady(ViewSnapshot snapshot) {
      listener.onReady(own(snapshot));
    }

    @Override
    public void onRelisted(ViewSnapshot snapshot) {
      listener.onRelisted(own(snapshot));
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      listener.onClosed(failure);
    }
  }

  /**
   * A snapshot with the keys of a namespace, on top of one with whole keys, all of which are in the
   * namespace.
   */
  private record NamespacedSnapshot(ViewSnapshot whole, KeyPrefix prefix)
      implements DiffableSnapshot {
    @Override
    public List<ViewChange> changesFrom(ViewSnapshot other) {
      return ((DiffableSnapshot) whole)
          .changesFrom(((NamespacedSnapshot) other).whole).stream().map(prefix::own).toList();
    }

    @Override
    public Revision revision() {
      return whole.revision();
    }

    @Override
    public int size() {
      return whole.size();
    }

    @Override
    public Optional<KeyValue> get(Bytes key) {
      return whole.get(prefix.place(key)).map(prefix::own);
    }

    @Override
    public Optional<KeyValue> first() {
      return whole.first().map(prefix::own);
    }

    @Override
    public Optional<KeyValue> last() {
      return whole.last().map(prefix::own);
    }

    @Override
    public Optional<KeyValue> lower(Bytes key) {
      return whole.lower(prefix.place(key)).map(prefix::own);
    }

    @Override
    public Optional<KeyValue> floor(Bytes key) {
      return whole.floor(prefix.place(key)).map(prefix::own);
    }

    @Override
    public Optional<KeyValue> ceiling(Bytes key) {
      return whole.ceiling(prefix.place(key)).map(prefix::own);
    }

    @Override
    public Optional<KeyValue> higher(Bytes key) {
      return whole.higher(prefix.place(key)).map(prefix::own);
    }

    @Override
    public Stream<KeyValue> stream(KeyRange range) {
      return whole.stream(prefix.whole(range)).map(prefix::own);
    }

    @Override
    public Stream<KeyValue> stream() {
      return whole.stream().map(prefix::own);
    }

    @Override
    public Iterator<KeyValue> iterator() {
      return stream().iterator();
    }

    @Override
    public Spliterator<KeyValue> spliterator() {
      return stream().spliterator();
    }

    /** A short description without the entries. */
    @Override
    public String toString() {
      return whole.toString();
    }
  }
}
