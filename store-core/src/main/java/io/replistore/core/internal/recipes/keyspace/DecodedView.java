package io.replistore.core.internal.recipes.keyspace;

import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreException;
import io.replistore.api.keyspace.KeyChange;
import io.replistore.api.keyspace.KeyChanges;
import io.replistore.api.keyspace.KeySpaceListener;
import io.replistore.api.keyspace.KeySpaceSnapshot;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A typed view of a key space on top of a byte view. */
record DecodedView<K, V>(LiveView bytes, EntryCodec<K, V> coding) implements KeySpaceView<K, V> {
  @Override
  public KeySpaceSnapshot<K, V> snapshot() {
    return decoded(bytes.snapshot());
  }

  private KeySpaceSnapshot<K, V> decoded(ViewSnapshot snapshot) {
    return new KeySpaceSnapshot<>(
        snapshot.revision(),
        snapshot.asMap(
            coding::keyOf,
            coding::decodeKey,
            entry -> coding.decodeValue(entry.key(), entry.value())));
  }

  @Override
  public CompletableFuture<KeySpaceSnapshot<K, V>> ready() {
    return bytes.ready().thenApply(this::decoded);
  }

  @Override
  public CompletableFuture<KeySpaceSnapshot<K, V>> await(Revision revision) {
    return bytes.await(revision).thenApply(this::decoded);
  }

  @Override
  public Subscription addListener(KeySpaceListener<K, V> listener) {
    return bytes.addListener(new Decoding(Objects.requireNonNull(listener, "listener")));
  }

  @Override
  public void close() {
    bytes.close();
  }

  private final class Decoding implements ViewListener {
    private final KeySpaceListener<K, V> listener;

    Decoding(KeySpaceListener<K, V> listener) {
      this.listener = listener;
    }

    @Override
    public void onChanged(ViewUpdate update) {
      Revision revision = update.after().revision();
      listener.onChanged(
          new KeyChanges<>(
              update.changes().stream().map(change -> decoded(change, revision)).toList(),
              revision));
    }

    private KeyChange<K, V> decoded(ViewChange change, Revision revision) {
      return switch (change) {
        case ViewChange.Added(var now) -> DecodingHandler.put(coding, now);
        case ViewChange.Changed(_, var now) -> DecodingHandler.put(coding, now);
        case ViewChange.Removed(var before) -> DecodingHandler.deleted(coding, before, revision);
      };
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      listener.onClosed(failure);
    }
  }
}
